package io.skep.cli.lsp;

import static io.skep.cli.lsp.EditorClient.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.cli.lsp.document.TextDocument;
import io.skep.cli.scenarios.harness.CommandRunner;
import io.skep.plans.apply.Pace;
import java.io.IOException;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.eclipse.lsp4j.CodeActionContext;
import org.eclipse.lsp4j.CodeActionParams;
import org.eclipse.lsp4j.CompletionParams;
import org.eclipse.lsp4j.DefinitionParams;
import org.eclipse.lsp4j.Diagnostic;
import org.eclipse.lsp4j.DocumentFormattingParams;
import org.eclipse.lsp4j.DocumentSymbolParams;
import org.eclipse.lsp4j.FormattingOptions;
import org.eclipse.lsp4j.HoverParams;
import org.eclipse.lsp4j.Position;
import org.eclipse.lsp4j.Range;
import org.eclipse.lsp4j.TextDocumentIdentifier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** The server agrees with {@code skep validate} on the examples, and answers however they are edited. */
@Tag("long")
class EditorExamplesTest {
    private static final Path EXAMPLES =
            Path.of(System.getProperty("skep.home"), "examples").normalize();
    private static final List<String> FRAGMENTS = List.of(
            "", "", "\"", "{", "}", "[", "(", "${", "\r\n", "😀", ".", "=", "var.", "<<E\n", "/*", "null", "0", "x");

    /** Returns the examples that validate can check without providers, credentials or other input. */
    private static List<Path> examples() {
        return Stream.of("quickstart", "simulated", "shop", "stack", "https", "blue-green", "hetzner")
                .map(name -> EXAMPLES.resolve(name).resolve("main.hcl"))
                .toList();
    }

    @Test
    void the_diagnostics_of_the_examples_are_those_of_validate() throws IOException {
        for (Path main : examples()) {
            assertSameAsValidate(main);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "network \"a\" {",
                "network \"a\" { internel = true }\nvolume \"b\" { driver = var.nope }",
                "locals {\n  a = local.b\n  b = local.a\n}",
                "variable \"unset\" {}",
                "module \"a\" { source = \"./missing\" }",
                "service \"a\" {\n  image = \"a:1\"\n  networks = [network.missing]\n}"
            })
    void the_diagnostics_of_a_broken_topology_are_those_of_validate(String text, @TempDir Path directory)
            throws IOException {
        Path main = Files.writeString(directory.resolve("main.hcl"), EditorDiagnosticsTest.CLUSTER + text + "\n");
        assertThat(assertSameAsValidate(main)).isNotEmpty();
    }

    private static List<String> assertSameAsValidate(Path main) throws IOException {
        StringWriter json = new StringWriter();
        new CommandRunner(main.resolveSibling(""), Map.of(), Pace.real(), Components::real)
                .run(json, Writer.nullWriter(), "validate", "-json");
        List<String> expected = JsonMapper.shared()
                .readTree(json.toString())
                .path("diagnostics")
                .valueStream()
                .map(each -> oneLine(each.path("severity").asString() + " "
                        + each.path("summary").asString() + " "
                        + each.path("detail").asString()))
                .toList();
        try (EditorClient editor = EditorClient.inProcess()) {
            editor.open(main).diagnostics(main);
            assertThat(editor.shown().values().stream()
                            .flatMap(List::stream)
                            .map(each -> oneLine(each.getSeverity().name().toLowerCase(Locale.ROOT) + " "
                                    + each.getMessage().getLeft())))
                    .as("%s", main)
                    .containsExactlyInAnyOrderElementsOf(expected);
        }
        return expected;
    }

    private static String oneLine(String text) {
        return text.replaceAll("\\s+", " ");
    }

    @Test
    void every_request_is_answered_after_random_edits() throws IOException {
        Random random = new Random(74);
        try (EditorClient editor = EditorClient.inProcess()) {
            for (Path main : examples()) {
                TextDocument saved = new TextDocument(main, Files.readString(main));
                editor.open(main);
                for (int round = 0; round < 15; round++) {
                    int start = random.nextInt(saved.text().length());
                    Range range = saved.rangeOf(start, start + random.nextInt(12));
                    editor.change(main, saved.text())
                            .change(main, range, FRAGMENTS.get(random.nextInt(FRAGMENTS.size())));

                    List<Diagnostic> found = editor.diagnostics(main);
                    assertThat(EditorDiagnosticsTest.messages(found))
                            .as("%s at %s", main, range)
                            .noneMatch(message -> message.startsWith("The topology was not checked"));
                    askEverything(editor, EditorClient.id(main), range, found);
                }
                editor.close(main);
            }
            assertThat(editor.messages()).isEmpty();
        }
    }

    private static void askEverything(
            EditorClient editor, TextDocumentIdentifier id, Range range, List<Diagnostic> found) {
        Position at = range.getStart();
        await(editor.requests().completion(new CompletionParams(id, at)));
        await(editor.requests().hover(new HoverParams(id, at)));
        await(editor.requests().definition(new DefinitionParams(id, at)));
        await(editor.requests().documentSymbol(new DocumentSymbolParams(id)));
        await(editor.requests().formatting(new DocumentFormattingParams(id, new FormattingOptions(2, true))));
        await(editor.requests().codeAction(new CodeActionParams(id, range, new CodeActionContext(found))));
    }
}
