package io.skep.cli.lsp;

import io.skep.cli.components.Components;
import io.skep.cli.context.CommandContext;
import io.skep.cli.lsp.document.OpenDocuments;
import io.skep.cli.terminal.Terminal;
import io.skep.plans.apply.Pace;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.eclipse.lsp4j.ApplyWorkspaceEditParams;
import org.eclipse.lsp4j.ApplyWorkspaceEditResponse;
import org.eclipse.lsp4j.ClientCapabilities;
import org.eclipse.lsp4j.CodeActionCapabilities;
import org.eclipse.lsp4j.CodeActionKind;
import org.eclipse.lsp4j.CodeActionKindCapabilities;
import org.eclipse.lsp4j.CodeActionLiteralSupportCapabilities;
import org.eclipse.lsp4j.Diagnostic;
import org.eclipse.lsp4j.DidChangeTextDocumentParams;
import org.eclipse.lsp4j.DidCloseTextDocumentParams;
import org.eclipse.lsp4j.DidOpenTextDocumentParams;
import org.eclipse.lsp4j.DocumentSymbolCapabilities;
import org.eclipse.lsp4j.InitializeParams;
import org.eclipse.lsp4j.InitializedParams;
import org.eclipse.lsp4j.MessageActionItem;
import org.eclipse.lsp4j.MessageParams;
import org.eclipse.lsp4j.PublishDiagnosticsParams;
import org.eclipse.lsp4j.Range;
import org.eclipse.lsp4j.ServerCapabilities;
import org.eclipse.lsp4j.ShowMessageRequestParams;
import org.eclipse.lsp4j.TextDocumentClientCapabilities;
import org.eclipse.lsp4j.TextDocumentContentChangeEvent;
import org.eclipse.lsp4j.TextDocumentIdentifier;
import org.eclipse.lsp4j.TextDocumentItem;
import org.eclipse.lsp4j.VersionedTextDocumentIdentifier;
import org.eclipse.lsp4j.WorkspaceEdit;
import org.eclipse.lsp4j.jsonrpc.Launcher;
import org.eclipse.lsp4j.launch.LSPLauncher;
import org.eclipse.lsp4j.services.LanguageClient;
import org.eclipse.lsp4j.services.LanguageServer;
import org.eclipse.lsp4j.services.TextDocumentService;

/** An editor for tests, which speaks the protocol to an initialized server. Closing it asks the server to exit. */
public final class EditorClient implements AutoCloseable {
    private static final long TIMEOUT_SECONDS = 120;

    private final ExecutorService listener =
            Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().factory());
    private final Map<Path, Integer> versions = new HashMap<>();
    private final Map<Path, PublishDiagnosticsParams> published = new HashMap<>();
    private final List<String> messages = new ArrayList<>();
    private final Queue<String> transcript = new ConcurrentLinkedQueue<>();
    private final Queue<WorkspaceEdit> requestedEdits = new ConcurrentLinkedQueue<>();
    private final OutputStream toServer;
    private final Future<Boolean> endedCleanly;
    private final LanguageServer server;
    private final ServerCapabilities capabilities;
    private int lastVersion;

    private EditorClient(
            InputStream fromServer, OutputStream toServer, Future<Boolean> endedCleanly, InitializeParams params) {
        this.toServer = toServer;
        this.endedCleanly = endedCleanly;
        Launcher<LanguageServer> launcher = LSPLauncher.createClientLauncher(
                new Notifications(), fromServer, toServer, listener, consumer -> message -> {
                    transcript.add(message.toString());
                    consumer.consume(message);
                });
        var _ = launcher.startListening();
        server = launcher.getRemoteProxy();
        capabilities = await(server.initialize(params)).getCapabilities();
        server.initialized(new InitializedParams());
    }

    /** Starts a server in this process, without environment variables. */
    public static EditorClient inProcess() {
        return inProcess(Map.of(), Components.real());
    }

    /** Starts a server in this process. */
    public static EditorClient inProcess(Map<String, String> environment, Components components) {
        return inProcess(environment, components, usualCapabilities());
    }

    /** Starts a server in this process, for an editor with these capabilities. */
    public static EditorClient inProcess(
            Map<String, String> environment, Components components, ClientCapabilities supported) {
        return inProcess(environment, components, greeting(supported));
    }

    /** Starts a server in this process, and initializes it with these parameters. */
    static EditorClient inProcess(Map<String, String> environment, Components components, InitializeParams params) {
        try {
            Pipe requests = Pipe.open();
            Pipe responses = Pipe.open();
            PrintWriter log = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
            CommandContext context = new CommandContext(
                    Channels.newInputStream(requests.source()),
                    log,
                    log,
                    environment,
                    _ -> Terminal.NONE,
                    Pace.real(),
                    () -> components);
            CompletableFuture<Boolean> ended = new CompletableFuture<>();
            Thread.ofPlatform().daemon().start(() -> {
                try (OutputStream out = Channels.newOutputStream(responses.sink());
                        InputStream _ = context.in()) {
                    ended.complete(new ProtocolSession().serve(context, out));
                } catch (IOException | RuntimeException e) {
                    ended.completeExceptionally(e);
                }
            });
            return new EditorClient(
                    Channels.newInputStream(responses.source()),
                    Channels.newOutputStream(requests.sink()),
                    ended,
                    params);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts a command such as {@code skep lsp}. */
    public static EditorClient ofProcess(ProcessBuilder command) throws IOException {
        Process process = command.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        return new EditorClient(
                process.getInputStream(),
                process.getOutputStream(),
                process.onExit().thenApply(ended -> ended.exitValue() == 0),
                greeting(usualCapabilities()));
    }

    static InitializeParams greeting(ClientCapabilities supported) {
        InitializeParams params = new InitializeParams();
        params.setCapabilities(supported);
        return params;
    }

    /** Returns the capabilities of an editor that takes code actions and nested symbols. */
    static ClientCapabilities usualCapabilities() {
        TextDocumentClientCapabilities text = new TextDocumentClientCapabilities();
        text.setCodeAction(new CodeActionCapabilities());
        text.getCodeAction()
                .setCodeActionLiteralSupport(new CodeActionLiteralSupportCapabilities(
                        new CodeActionKindCapabilities(List.of(CodeActionKind.QuickFix))));
        text.setDocumentSymbol(new DocumentSymbolCapabilities());
        text.getDocumentSymbol().setHierarchicalDocumentSymbolSupport(true);
        ClientCapabilities supported = new ClientCapabilities();
        supported.setTextDocument(text);
        return supported;
    }

    /** Returns the edits that the server has asked for. */
    List<WorkspaceEdit> requestedEdits() {
        return List.copyOf(requestedEdits);
    }

    public LanguageServer server() {
        return server;
    }

    public TextDocumentService requests() {
        return server.getTextDocumentService();
    }

    public ServerCapabilities capabilities() {
        return capabilities;
    }

    public static TextDocumentIdentifier id(Path file) {
        return new TextDocumentIdentifier(file.toUri().toString());
    }

    /** Opens a file with the text that it has on disk. */
    public EditorClient open(Path file) throws IOException {
        return open(file, Files.readString(file));
    }

    /** Opens a file with unsaved text. It need not exist. */
    public EditorClient open(Path file, String text) {
        requests()
                .didOpen(new DidOpenTextDocumentParams(
                        new TextDocumentItem(id(file).getUri(), "skep", nextVersion(file), text)));
        return this;
    }

    /** Replaces the whole text. */
    public EditorClient change(Path file, String text) {
        return change(file, new TextDocumentContentChangeEvent(text));
    }

    /** Replaces a range. */
    public EditorClient change(Path file, Range range, String text) {
        return change(file, new TextDocumentContentChangeEvent(range, text));
    }

    private EditorClient change(Path file, TextDocumentContentChangeEvent edit) {
        requests()
                .didChange(new DidChangeTextDocumentParams(
                        new VersionedTextDocumentIdentifier(id(file).getUri(), nextVersion(file)), List.of(edit)));
        return this;
    }

    public void close(Path file) {
        requests().didClose(new DidCloseTextDocumentParams(id(file)));
    }

    private synchronized int nextVersion(Path file) {
        versions.put(file, ++lastVersion);
        return lastVersion;
    }

    /** Waits for the diagnostics of an open file's latest version. Those of the other files have arrived by then. */
    public synchronized List<Diagnostic> diagnostics(Path file) {
        waitUntil(() -> published.containsKey(file)
                && Objects.equals(versions.get(file), published.get(file).getVersion()));
        return Objects.requireNonNull(published.get(file)).getDiagnostics();
    }

    /** Waits until the diagnostics of a file, which need not be open, meet a condition. */
    public synchronized List<Diagnostic> diagnostics(Path file, Predicate<List<Diagnostic>> condition) {
        waitUntil(() -> published.containsKey(file)
                && condition.test(published.get(file).getDiagnostics()));
        return Objects.requireNonNull(published.get(file)).getDiagnostics();
    }

    /** Returns the diagnostics that the editor shows now, by file. */
    public synchronized Map<Path, List<Diagnostic>> shown() {
        Map<Path, List<Diagnostic>> shown = new HashMap<>();
        published.forEach((file, params) -> shown.put(file, params.getDiagnostics()));
        shown.values().removeIf(List::isEmpty);
        return shown;
    }

    /** Returns what the server has shown or logged. */
    public synchronized List<String> messages() {
        return List.copyOf(messages);
    }

    /** Returns every message so far, of both sides, as JSON. */
    public String transcript() {
        return String.join("\n", transcript);
    }

    /** Waits for the answer to a request. */
    public static <T> T await(Future<T> answer) {
        try {
            return answer.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException | ExecutionException | TimeoutException e) {
            throw new AssertionError("The server did not answer", e);
        }
    }

    private synchronized void waitUntil(BooleanSupplier condition) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        while (!condition.getAsBoolean()) {
            long left = deadline - System.nanoTime();
            if (left <= 0) {
                throw new AssertionError("The diagnostics did not arrive. The editor shows " + shown() + messages);
            }
            try {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        }
    }

    @Override
    public void close() throws IOException {
        try (toServer) {
            await(server.shutdown());
            server.exit();
            if (!await(endedCleanly)) {
                throw new AssertionError("The server did not exit cleanly");
            }
        } finally {
            listener.shutdown();
        }
    }

    private final class Notifications implements LanguageClient {
        @Override
        public CompletableFuture<ApplyWorkspaceEditResponse> applyEdit(ApplyWorkspaceEditParams params) {
            requestedEdits.add(params.getEdit());
            return CompletableFuture.completedFuture(new ApplyWorkspaceEditResponse(true));
        }

        @Override
        public void publishDiagnostics(PublishDiagnosticsParams params) {
            synchronized (EditorClient.this) {
                published.put(OpenDocuments.pathOf(params.getUri()).orElseThrow(), params);
                EditorClient.this.notifyAll();
            }
        }

        @Override
        public void logMessage(MessageParams params) {
            synchronized (EditorClient.this) {
                messages.add(params.getMessage());
            }
        }

        @Override
        public void showMessage(MessageParams params) {
            logMessage(params);
        }

        @Override
        public CompletableFuture<MessageActionItem> showMessageRequest(ShowMessageRequestParams params) {
            return CompletableFuture.failedFuture(new AssertionError("The server asks no questions"));
        }

        @Override
        public void telemetryEvent(Object event) {
            throw new AssertionError("The server sends no telemetry");
        }
    }
}
