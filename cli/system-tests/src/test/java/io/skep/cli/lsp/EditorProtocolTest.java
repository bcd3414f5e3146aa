package io.skep.cli.lsp;

import static io.skep.cli.lsp.EditorClient.await;
import static io.skep.cli.lsp.EditorDiagnosticsTest.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.cli.components.Components;
import io.skep.cli.context.CommandContext;
import io.skep.cli.scenarios.harness.CommandRunner;
import io.skep.plans.apply.Pace;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.lsp4j.ClientCapabilities;
import org.eclipse.lsp4j.CodeActionContext;
import org.eclipse.lsp4j.CodeActionParams;
import org.eclipse.lsp4j.Command;
import org.eclipse.lsp4j.CompletionItem;
import org.eclipse.lsp4j.CompletionItemKind;
import org.eclipse.lsp4j.Diagnostic;
import org.eclipse.lsp4j.DocumentSymbolParams;
import org.eclipse.lsp4j.ExecuteCommandParams;
import org.eclipse.lsp4j.InitializeParams;
import org.eclipse.lsp4j.Position;
import org.eclipse.lsp4j.Range;
import org.eclipse.lsp4j.TextEdit;
import org.eclipse.lsp4j.WorkspaceClientCapabilities;
import org.eclipse.lsp4j.WorkspaceEdit;
import org.eclipse.lsp4j.jsonrpc.messages.Either;
import org.eclipse.lsp4j.services.WorkspaceService;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The server keeps to the protocol, also with an editor that has only its oldest parts. */
@SuppressWarnings("deprecation")
class EditorProtocolTest {
    @TempDir
    private Path directory;

    @Test
    void a_minimal_editor_gets_a_flat_outline_and_the_kinds_that_it_knows() throws IOException {
        try (MarkedEditor editor = new MarkedEditor(directory, new ClientCapabilities())) {
            DocumentSymbolParams file = new DocumentSymbolParams(editor.open("main.hcl", "network \"a\" { mtu = 1 }"));

            assertThat(await(editor.client().requests().documentSymbol(file)))
                    .map(Either::getLeft)
                    .map(symbol -> symbol.getKind() + " " + symbol.getContainerName() + "/" + symbol.getName())
                    .containsExactly("Class /network \"a\"", "Field network \"a\"/mtu");
            assertThat(editor.completions("main.hcl", "‸"))
                    .map(CompletionItem::getKind)
                    .containsOnly(CompletionItemKind.Class);
            assertThat(editor.client().capabilities().getCodeActionProvider()).isNull();
        }
    }

    @Test
    void without_code_actions_a_quick_fix_is_a_command_that_holds_until_the_text_changes() throws IOException {
        ClientCapabilities supported = new ClientCapabilities();
        supported.setWorkspace(new WorkspaceClientCapabilities());
        supported.getWorkspace().setApplyEdit(true);
        Path main = directory.resolve("main.hcl");
        try (EditorClient editor = EditorClient.inProcess(Map.of(), Components.real(), supported)) {
            List<Diagnostic> found =
                    editor.open(main, "netwrok \"a\" {}\n" + CLUSTER).diagnostics(main);
            Range word = new Range(new Position(0, 0), new Position(0, 7));
            CodeActionParams question = new CodeActionParams(EditorClient.id(main), word, new CodeActionContext(found));
            Command fix =
                    await(editor.requests().codeAction(question)).getFirst().getLeft();
            ExecuteCommandParams chosen = new ExecuteCommandParams(fix.getCommand(), fix.getArguments());
            WorkspaceService workspace = editor.server().getWorkspaceService();

            await(workspace.executeCommand(chosen));

            assertThat(editor.capabilities().getExecuteCommandProvider().getCommands())
                    .contains(fix.getCommand());
            assertThat(editor.requestedEdits())
                    .containsExactly(new WorkspaceEdit(
                            Map.of(EditorClient.id(main).getUri(), List.of(new TextEdit(word, "network")))));
            editor.change(main, CLUSTER);
            assertThatThrownBy(() -> await(workspace.executeCommand(chosen)))
                    .rootCause()
                    .hasMessageContaining("not for the current text");
        }
    }

    @Test
    void the_caller_of_a_module_is_found_under_the_root_uri() throws IOException {
        Path caller = Files.createDirectory(directory.resolve("prod")).resolve("main.hcl");
        Files.writeString(caller, CLUSTER + "module \"web\" { source = \"../web\" }\n");
        Path module = Files.createDirectory(directory.resolve("web")).resolve("main.hcl");
        InitializeParams params = EditorClient.greeting(new ClientCapabilities());
        params.setRootUri(directory.toUri().toString());
        try (EditorClient editor = EditorClient.inProcess(Map.of(), Components.real(), params)) {
            editor.open(module, "variable \"size\" {}\n").diagnostics(module);

            assertThat(editor.shown()).containsOnlyKeys(caller);
        }
    }

    @Test
    void an_invalid_notification_gets_no_answer() {
        assertThat(answersTo("'method':'textDocument/didOpen','params':7")).isEmpty();
    }

    @Test
    void a_request_after_shutdown_is_refused() {
        assertThat(answersTo(
                        "'id':1,'method':'initialize','params':{'capabilities':{}}",
                        "'id':2,'method':'shutdown'",
                        "'id':3,'method':'textDocument/documentSymbol','params':{'textDocument':{'uri':'untitled:1'}}"))
                .contains("\"id\":2,\"result\"", "\"id\":3,\"error\":{\"code\":-32600");
    }

    private String answersTo(String... messages) {
        byte[] input = Stream.of(messages)
                .map(members -> ("{'jsonrpc':'2.0'," + members + "}").replace('\'', '"'))
                .map(content -> "Content-Length: " + content.length() + "\r\n\r\n" + content)
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8);
        CommandContext silent = new CommandRunner(directory, Map.of(), Pace.real(), Components::real).silentContext();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        new ProtocolSession()
                .serve(silent.redirected(new ByteArrayInputStream(input), silent.out(), silent.err()), out);
        return out.toString(StandardCharsets.UTF_8);
    }
}
