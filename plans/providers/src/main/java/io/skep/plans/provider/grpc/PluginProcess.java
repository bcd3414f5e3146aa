package io.skep.plans.provider.grpc;

import io.skep.plans.failure.NextStep;
import io.skep.plans.provider.protocol.ProviderLauncher.Program;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.TimeLimits;
import io.skep.plans.text.Inspection;
import io.skep.plans.text.Wording;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * A provider's process. A wrapper shell watches a pipe from skep, and kills the provider when skep ends for any reason.
 */
final class PluginProcess {
    /**
     * The shell script that runs the provider, whose path is {@code $0}.
     *
     * <p>The script ignores SIGINT, because Ctrl-C goes to the whole process group and a provider
     * must finish its calls. A background subshell blocks on the standard input, a pipe from skep.
     * When skep closes that pipe or dies, the subshell kills the provider and removes its socket
     * directory.
     */
    private static final String WRAPPER = """
            trap '' INT
            exec 3<&0
            "$0" </dev/null 3<&- &
            provider=$!
            (read -r _ <&3; kill -9 "$provider"; rm -rf "$PLUGIN_UNIX_SOCKET_DIR") >/dev/null 2>&1 &
            watcher=$!
            wait "$provider" 2>/dev/null
            status=$?
            kill "$watcher" 2>/dev/null
            rm -rf "$PLUGIN_UNIX_SOCKET_DIR"
            exit "$status"
            """;

    /**
     * The fixed value by which a provider recognizes that it was started as a Terraform plugin. It
     * is not a secret.
     */
    private static final String COOKIE = "d602bf8f470bc67ca7faa0386276bbdd4330efaf76d1a219cb4d6991ca9872b2";

    private static final Duration MAX_START = Duration.ofMinutes(1);
    private static final int KEPT_LINES = 8;
    private static final int MAX_LINE = 500;

    /**
     * The longest temporary directory path to put the socket under, because a Unix socket's whole
     * path is limited to about 100 bytes. With a longer one, {@code /tmp} is used.
     */
    private static final int MAX_SOCKET_DIRECTORY = 40;

    private final Program program;
    private final Process process;
    private final Thread errorReader;
    private final CompletableFuture<String> firstLine = new CompletableFuture<>();
    private final Deque<String> lastLines = new ArrayDeque<>();

    /** Where a provider listens, and which protocol it speaks. */
    record Handshake(int protocol, Path socket) {}

    PluginProcess(Program program) throws RemoteException {
        Inspection.refuse("start a process");
        this.program = program;
        try {
            String temporary = System.getProperty("java.io.tmpdir");
            // Only this user can enter the new directory, so the socket in it needs no TLS.
            Path sockets = Files.createTempDirectory(
                    Path.of(temporary.length() > MAX_SOCKET_DIRECTORY ? "/tmp" : temporary), "skep");
            ProcessBuilder builder = new ProcessBuilder(
                            "/bin/sh", "-c", WRAPPER, program.executable().toString())
                    .directory(program.directory().toFile());
            Map<String, String> environment = builder.environment();
            environment.clear();
            environment.putAll(program.environment());
            environment.putIfAbsent("PATH", "/usr/bin:/bin");
            List.of(
                            "TF_LOG_SDK",
                            "TF_LOG_SDK_PROTO",
                            "TF_LOG_SDK_FRAMEWORK",
                            "TF_LOG_SDK_HELPER_SCHEMA",
                            "TF_LOG_PROVIDER")
                    .forEach(name -> environment.put(name, "off"));
            environment.putAll(Map.of(
                    "TF_PLUGIN_MAGIC_COOKIE",
                    COOKIE,
                    "PLUGIN_PROTOCOL_VERSIONS",
                    "5,6",
                    "PLUGIN_UNIX_SOCKET_DIR",
                    sockets.toString()));
            process = builder.start();
        } catch (IOException e) {
            throw new RemoteException(
                    "cannot start the provider " + program.name() + ": " + e.getMessage(), /* retryable= */ false, e);
        }
        drain(process.inputReader(StandardCharsets.UTF_8), firstLine::complete, () -> firstLine.complete(""));
        errorReader = drain(process.errorReader(StandardCharsets.UTF_8), this::keep, () -> {});
    }

    /**
     * Reads an output stream to its end on a new thread, because a full pipe would block the
     * provider.
     */
    private Thread drain(BufferedReader reader, Consumer<String> onLine, Runnable onEnd) {
        return Thread.ofPlatform().daemon().name("provider output").start(() -> {
            try (reader) {
                reader.lines().forEach(onLine);
            } catch (IOException | UncheckedIOException e) {
                keep("its output cannot be read: " + e.getMessage());
            } finally {
                onEnd.run();
            }
        });
    }

    /**
     * Remembers a line of error output for a crash report. The last few lines are kept, or the
     * first few of a Go panic. Log lines are dropped, because they may hold secrets and do not
     * explain a crash.
     */
    private synchronized void keep(String line) {
        if (line.isBlank() || line.startsWith("{") || line.matches(".*\\[(TRACE|DEBUG|INFO|WARN)].*")) {
            return;
        }
        if (line.startsWith("panic:")) {
            lastLines.clear();
        }
        if (lastLines.size() == KEPT_LINES && !lastLines.getFirst().startsWith("panic:")) {
            lastLines.removeFirst();
        }
        if (lastLines.size() < KEPT_LINES) {
            lastLines.add(line);
        }
    }

    Handshake awaitHandshake() throws RemoteException, InterruptedException {
        Duration limit = Collections.min(List.of(program.timeout(), TimeLimits.scale(MAX_START)));
        String line;
        try {
            line = firstLine.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new RemoteException(
                            "the provider " + program.name() + " did not start within " + limit.toSeconds() + " s"
                                    + lastOutput(),
                            /* retryable= */ false,
                            e)
                    .advising(TimeLimits.raise());
        }
        // The handshake line is CORE_VERSION|PROTOCOL_VERSION|NETWORK|ADDRESS|RPC_TYPE, such as
        // 1|6|unix|PATH|grpc.
        String[] parts = line.split("\\|", -1);
        if (parts.length >= 5 && parts[1].matches("[56]") && parts[2].equals("unix") && parts[4].equals("grpc")) {
            return new Handshake(Integer.parseInt(parts[1]), Path.of(parts[3]));
        }
        throw new RemoteException(
                        "the provider " + program.name() + " (" + program.executable() + ") "
                                + (line.isEmpty()
                                        ? exitReport().orElse("closed its output")
                                        : "does not speak plug-in protocol 5 or 6. It printed: " + shorten(line)),
                        /* retryable= */ false)
                .advising(NextStep.manual(
                        "Check that the package is for this operating system and processor, or try another version."));
    }

    /** Waits a moment, and says how the process ended if it has. */
    Optional<String> exitReport() throws InterruptedException {
        if (!process.waitFor(2, TimeUnit.SECONDS)) {
            return Optional.empty();
        }
        errorReader.join(Duration.ofSeconds(1));
        synchronized (this) {
            return Optional.of("crashed with exit code " + process.exitValue()
                    + lastLines.stream()
                            .map(line -> "\n" + shorten(line))
                            .collect(Collectors.joining("", lastLines.isEmpty() ? "" : ":", "")));
        }
    }

    private synchronized String lastOutput() {
        return Wording.lastOutput(lastLines.stream().map(this::shorten).collect(Collectors.joining("\n")));
    }

    private String shorten(String line) {
        String redacted = program.redact().apply(line);
        return redacted.substring(0, Math.min(redacted.length(), MAX_LINE));
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /**
     * Gives the process some time to exit. Then closes the wrapper's pipe, which makes the wrapper
     * kill the provider.
     */
    void stop(Duration grace) {
        try {
            try {
                process.waitFor(grace);
            } finally {
                process.getOutputStream().close();
            }
            process.waitFor(2, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot stop the provider " + program.name(), e);
        }
    }
}
