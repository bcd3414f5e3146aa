package io.skep.cli.lsp.assist.names;

import io.skep.cli.lsp.assist.sketch.BlockSketch;
import io.skep.cli.lsp.assist.sketch.FieldSketch;
import io.skep.cli.lsp.assist.sketch.FileSketch;
import io.skep.cli.lsp.assist.sketch.WordSketch;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.eclipse.lsp4j.CompletionItemKind;
import org.eclipse.lsp4j.Location;

/**
 * The files of a topology or a module, including the editor's unsaved changes. Each file is a {@link FileSketch}: an
 * outline of its blocks and fields that tolerates syntax errors.
 *
 * @param isShipped whether the files are inside skep, where an editor cannot open them
 */
record ModuleSketch(Path directory, List<FileSketch> files, boolean isShipped) {

    /** Matches {@code sensitive} or {@code ephemeral}, unless it is set to a plain {@code false}. */
    private static final Pattern SECRET_FLAG = Pattern.compile("\\b(sensitive|ephemeral)\\b(?! *= *false *[\\r\\n#}])");

    /** A top-level block, and the file that has it. */
    record BlockInFile(FileSketch file, BlockSketch block) {}

    List<BlockInFile> blocks(String type) {
        List<BlockInFile> blocks = new ArrayList<>();
        for (FileSketch file : files) {
            file.blocks(type).forEach(block -> blocks.add(new BlockInFile(file, block)));
        }
        return blocks;
    }

    /** Returns the blocks of a type whose first label has been typed. */
    List<BlockInFile> labeledBlocks(String type) {
        return blocks(type).stream()
                .filter(found -> !found.block().label().isEmpty())
                .toList();
    }

    Optional<BlockSketch> block(String type, String label) {
        return blocks(type).stream()
                .map(BlockInFile::block)
                .filter(block -> block.label().equals(label))
                .findFirst();
    }

    List<LanguageElement> variables() {
        return labeledBlocks("variable").stream().map(this::variable).toList();
    }

    /** Returns the attributes of the object that a path of keys leads to in a variable's type. */
    List<LanguageElement> attributesOf(String variableName, List<String> path) {
        List<LanguageElement> attributes = new ArrayList<>();
        for (BlockInFile variable : blocks("variable")) {
            Optional<FieldSketch> type = variable.block().field("type");
            if (variable.block().label().equals(variableName) && type.isPresent()) {
                type.get().expression().stream()
                        .flatMap(syntax -> TypeAttributes.at(syntax, path).stream())
                        .forEach(key -> attributes.add(attribute(variable, type.get(), key)));
            }
        }
        return attributes;
    }

    private LanguageElement attribute(BlockInFile variable, FieldSketch type, TypeAttributes.TypedKey key) {
        boolean maySetSecret = maySetSecret(variable);
        String defaultValue = key.defaultValue()
                .filter(_ -> !maySetSecret)
                .map(value -> "Default: " + type.wordOf(value).text())
                .orElse(key.isOptional() ? "Optional." : "Required.");
        String detail = shownType(type.wordOf(key.type()).text(), maySetSecret);
        return LanguageElement.of(key.name().value(), CompletionItemKind.Property, detail, defaultValue)
                .declaredAt(locate(variable.file(), type.wordOf(key.name())));
    }

    List<LanguageElement> outputs() {
        return labeledBlocks("output").stream()
                .map(output -> declared(output, "output", description(output.block())))
                .toList();
    }

    /** Returns the local values. Their expressions are never shown, because one may hold a secret. */
    List<LanguageElement> locals() {
        List<LanguageElement> locals = new ArrayList<>();
        for (BlockInFile found : blocks("locals")) {
            for (FieldSketch local : found.block().fields()) {
                locals.add(LanguageElement.of(local.name().text(), CompletionItemKind.Variable, "local value")
                        .declaredAt(locate(found.file(), local.name())));
            }
        }
        return locals;
    }

    /**
     * Returns the element that a block declares. It is named by the block's last label, or by its type if it has no
     * label.
     */
    LanguageElement declared(BlockInFile found, String detail, String... documentation) {
        BlockSketch block = found.block();
        WordSketch name =
                block.labels().isEmpty() ? block.name() : block.labels().getLast();
        return LanguageElement.of(name.text(), CompletionItemKind.Variable, detail, documentation)
                .declaredAt(locate(found.file(), name));
    }

    /** Returns the start of {@code main.hcl}, or of the first file if there is no {@code main.hcl}. */
    Optional<Location> start() {
        return files.stream()
                .filter(file -> file.document().path().endsWith("main.hcl"))
                .findFirst()
                .or(() -> files.stream().findFirst())
                .flatMap(file -> locate(file, new WordSketch("", 0, 0)));
    }

    private Optional<Location> locate(FileSketch file, WordSketch word) {
        return isShipped ? Optional.empty() : Optional.of(file.locationOf(word));
    }

    private LanguageElement variable(BlockInFile variable) {
        BlockSketch block = variable.block();
        boolean maySetSecret = maySetSecret(variable);
        String type = block.field("type").map(FieldSketch::value).orElse("any");
        String defaultValue = block.field("default")
                .map(field -> maySetSecret ? "Optional." : "Default: " + field.value())
                .orElse("Required.");
        return declared(variable, shownType(type, maySetSecret), description(block), defaultValue);
    }

    /**
     * A type can contain a secret too, as in <code>object({ password = optional(string, "...") })</code>. For a variable
     * that may be secret, only the first word of such a type is shown.
     */
    private static String shownType(String type, boolean maySetSecret) {
        return maySetSecret && !type.matches("[a-z()]*") ? type.replaceFirst("(?s)[^a-z].*", "") : type;
    }

    /**
     * Returns whether a variable may be secret, so that its default must not be shown. While the user types, {@code
     * sensitive = true} may be incomplete, or a misplaced brace may leave it outside its block. So any mention of the
     * flag counts, and so does every variable in a file whose brackets do not match.
     */
    private static boolean maySetSecret(BlockInFile variable) {
        BlockSketch block = variable.block();
        String text = variable.file().document().text().substring(block.name().start(), block.end());
        boolean mentionsFlag = SECRET_FLAG.matcher(text).find();
        return mentionsFlag || !variable.file().isBalanced();
    }

    private static String description(BlockSketch block) {
        return block.field("description")
                .flatMap(FieldSketch::literalText)
                .orElse("")
                .strip();
    }
}
