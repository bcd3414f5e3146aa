package io.skep.cli.lsp;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.cli.lsp.document.EditorSnapshot;
import io.skep.cli.reference.ReferenceEntry;
import io.skep.cli.reference.TopologyReference;
import io.skep.plans.backends.Backends;
import io.skep.plans.core.config.BlockType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.eclipse.lsp4j.CompletionParams;
import org.eclipse.lsp4j.DocumentSymbol;
import org.eclipse.lsp4j.Position;
import org.eclipse.lsp4j.TextDocumentIdentifier;
import org.eclipse.lsp4j.util.Ranges;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class EditorAssistancePropertiesTest {
    private static final Path EXAMPLES =
            Path.of(System.getProperty("skep.home")).resolve("examples");
    private static final List<String> FRAGMENTS = List.of(
            "", "{", "}", "[", "]", "(", ")", "\"", "${", "%{", "\n", "\r\n", "\r", ".", "=", "#", "/*", "<<EOT\n",
            "🐝", "var.", "\\", " for ");

    @TempDir
    private Path directory;

    @Test
    void every_field_of_the_reference_is_offered_in_its_block_and_has_a_hover() throws IOException {
        List<BlockType> types = Components.real().blocks();
        TopologyReference reference = new TopologyReference(types, Backends.types(), directory);
        List<String> blocks = new ArrayList<>(
                List.of("skep", "variable", "output", "policy", "check", "moved", "removed", "import", "terraform"));
        types.forEach(type -> blocks.add(type.name()));

        int fields = 0;
        try (MarkedEditor editor = new MarkedEditor(directory)) {
            for (String block : blocks) {
                fields += checkInside(editor, reference, block, block + " {\n");
            }
        }
        assertThat(fields).isGreaterThan(400);
    }

    /** Checks a block, given the text that opens it, and those inside it. Returns the number of fields. */
    private static int checkInside(MarkedEditor editor, TopologyReference reference, String path, String opening) {
        List<String> offered = editor.offered(indented(opening + "‸"));
        int fields = 0;
        for (String name : reference.namesIn(path)) {
            String inner = path + "." + name;
            ReferenceEntry entry = reference.named(inner).stream()
                    .filter(found -> found.path().equals(inner))
                    .findFirst()
                    .orElseThrow();
            assertThat(offered).as(path).contains(name);
            assertThat(editor.hover(indented(opening + "‸" + name))).as(inner).startsWith(name + ": ");
            if (entry instanceof ReferenceEntry.AttributeEntry) {
                assertThat(editor.hover(indented(opening + "‸" + name + " = 1")))
                        .as(inner)
                        .contains(entry.description());
                fields++;
            } else if (entry instanceof ReferenceEntry.LabelsEntry) {
                for (String label : reference.namesIn(inner)) {
                    fields += checkInside(
                            editor, reference, inner + "." + label, opening + name + " \"" + label + "\" {\n");
                }
            } else {
                fields += checkInside(editor, reference, inner, opening + name + " {\n");
            }
        }
        return fields;
    }

    /** Indents each line further than the one before. */
    private static String indented(String text) {
        List<String> lines = text.lines().toList();
        return IntStream.range(0, lines.size())
                .mapToObj(depth -> "  ".repeat(depth) + lines.get(depth))
                .collect(Collectors.joining("\n"));
    }

    @Test
    void every_question_about_a_randomly_edited_example_has_an_answer() throws IOException {
        Random random = new Random(74);
        List<Path> examples;
        try (Stream<Path> files = Files.walk(EXAMPLES)) {
            examples = files.filter(file -> file.toString().endsWith(".hcl"))
                    .sorted()
                    .toList();
        }
        assertThat(examples).isNotEmpty();

        try (MarkedEditor editor = new MarkedEditor(directory)) {
            for (Path example : examples) {
                String name = example.toString().endsWith(".skeptest.hcl") ? "a.skeptest.hcl" : "main.hcl";
                StringBuilder text = new StringBuilder(Files.readString(example));
                for (int round = 0; round < 5; round++) {
                    int edited = editAtRandom(text, random);
                    int cursor = random.nextBoolean() ? edited : random.nextInt(text.length() + 1);
                    askEverything(
                            editor,
                            name,
                            new StringBuilder(text)
                                    .insert(cursor, MarkedEditor.CURSOR)
                                    .toString());
                }
            }
        }
    }

    /** Replaces a few characters with a fragment, and returns the offset after it. */
    private static int editAtRandom(StringBuilder text, Random random) {
        int start = random.nextInt(text.length() + 1);
        String fragment = FRAGMENTS.get(random.nextInt(FRAGMENTS.size()));
        text.replace(start, start + random.nextInt(12), fragment);
        return start + fragment.length();
    }

    /** An answer that is an error fails in the client. */
    private static void askEverything(MarkedEditor editor, String name, String marked) {
        assertThat(editor.offered(name, marked)).as(marked).doesNotContain("");
        editor.hover(name, marked);
        editor.definitions(name, marked);
        editor.formatting(name, marked);
        editor.outline(name, marked).forEach(symbol -> checkRanges(symbol, marked));
    }

    /** VS Code rejects a whole outline in which one range is outside its parent's. */
    private static void checkRanges(DocumentSymbol symbol, String text) {
        assertThat(Ranges.containsRange(symbol.getRange(), symbol.getSelectionRange()))
                .as(text)
                .isTrue();
        for (DocumentSymbol child : Objects.requireNonNullElse(symbol.getChildren(), List.<DocumentSymbol>of())) {
            assertThat(Ranges.containsRange(symbol.getRange(), child.getRange()))
                    .as(text)
                    .isTrue();
            checkRanges(child, text);
        }
    }

    @Test
    void deep_nesting_huge_files_and_positions_outside_the_file_get_empty_answers() throws IOException {
        try (MarkedEditor editor = new MarkedEditor(directory)) {
            String deepBlocks = "a {".repeat(20_000) + "‸";
            askEverything(editor, "main.hcl", deepBlocks);
            assertThat(editor.offered(deepBlocks)).isEmpty();
            askEverything(editor, "main.hcl", "module \"a\" { source = " + "[\"${".repeat(10_000) + "‸");
            assertThat(editor.offered("‸" + " ".repeat(EditorSnapshot.MAX_LENGTH + 1)))
                    .isEmpty();

            TextDocumentIdentifier file = editor.open("main.hcl", "\n");
            for (Position outside : List.of(new Position(99, 0), new Position(-1, -1))) {
                CompletionParams params = new CompletionParams(file, outside);
                assertThat(EditorClient.await(editor.client().requests().completion(params))
                                .getLeft())
                        .isEmpty();
            }
        }
    }
}
