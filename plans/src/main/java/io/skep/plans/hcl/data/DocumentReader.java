package io.skep.plans.hcl.data;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.hcl.syntax.Document;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.ObjectConstructor;
import io.skep.plans.hcl.syntax.Expression.ObjectEntry;
import io.skep.plans.hcl.syntax.Expression.TemplateWrap;
import io.skep.plans.hcl.syntax.Expression.TupleConstructor;
import io.skep.plans.hcl.syntax.Label;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.UserFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Parses an HCL, YAML or JSON file into a body of attributes and blocks. The file extension selects the syntax: {@code
 * .hcl}, {@code .yaml}, {@code .yml} or {@code .json}.
 */
public final class DocumentReader {
    private final BlockShapes shapes;
    private final Diagnostics diagnostics;

    /**
     * Creates a reader for one topology.
     *
     * @param shapes the top-level block types, which are needed for YAML and JSON
     */
    public DocumentReader(BlockShapes shapes, Diagnostics diagnostics) {
        this.shapes = shapes;
        this.diagnostics = diagnostics;
    }

    /**
     * Reads and parses a file.
     *
     * @param name the file name to show in diagnostics
     * @return the document, or empty if the file could not be read at all, in which case an error has been reported
     */
    public Optional<Document> read(Path file, String name) {
        byte[] bytes;
        try {
            bytes = UserFiles.readBytes(file);
        } catch (IOException e) {
            diagnostics.add(
                    Diagnostic.error("Cannot read file", "Reading " + name + " failed: " + UserFiles.reason(e) + "."));
            return Optional.empty();
        }
        return read(bytes, name);
    }

    /** Decodes and parses the content of a file with the given name. */
    public Optional<Document> read(byte[] bytes, String name) {
        return decode(bytes, name).flatMap(text -> read(new SourceFile(name, text)));
    }

    /** Parses a source file in the syntax that its extension indicates. */
    public Optional<Document> read(SourceFile source) {
        String name = source.name().toLowerCase(Locale.ROOT);
        if (name.endsWith(".hcl") || name.endsWith(".tf") || name.endsWith(".tofu")) {
            return Optional.of(HclSyntax.parseHcl(source, diagnostics));
        }
        if (name.endsWith(".yaml") || name.endsWith(".yml")) {
            return Optional.of(convertBlocks(YamlReader.read(source, diagnostics)));
        }
        if (name.endsWith(".json")) {
            return Optional.of(readJson(source));
        }
        diagnostics.add(Diagnostic.error(
                "Unknown file type", source.name() + " must have the extension .hcl, .yaml, .yml or .json."));
        return Optional.empty();
    }

    /** Parses a source file as JSON, regardless of its extension. */
    public Document readJson(SourceFile source) {
        return convertBlocks(JsonReader.read(source, diagnostics));
    }

    /** Parses JSON whose strings are no templates, as in Terraform's variable files. */
    public Document readLiteralJson(SourceFile source) {
        return convertBlocks(JsonReader.read(source, false, diagnostics));
    }

    private Document convertBlocks(Document document) {
        Body body = ObjectToBody.convert(document.body(), shapes, diagnostics);
        return new Document(document.source(), body);
    }

    private Optional<String> decode(byte[] bytes, String name) {
        try {
            return Optional.of(UserFiles.decode(bytes));
        } catch (UserFiles.InvalidEncodingException e) {
            SourceFile validPrefix = new SourceFile(name, e.validPrefix());
            diagnostics.error(
                    "Not UTF-8",
                    "The bytes at this position are not valid UTF-8. Save the file as UTF-8.",
                    validPrefix.range(
                            validPrefix.text().length(), validPrefix.text().length()));
            return Optional.empty();
        }
    }

    /**
     * Converts YAML and JSON objects to blocks: {@code host: {bravo: {driver: {generic: {...}}}}} becomes {@code host
     * "bravo" { driver "generic" {...} }}. A list in place of an object yields several blocks. Entries that are not blocks
     * remain attributes, and entries named {@code "//"} are comments.
     */
    static final class ObjectToBody {
        /** The key that marks an entry of a body as a comment. */
        private static final String COMMENT_KEY = "//";

        private final Diagnostics diagnostics;

        private ObjectToBody(Diagnostics diagnostics) {
            this.diagnostics = diagnostics;
        }

        /** Returns the body with every attribute that names a block type converted to blocks, at any depth. */
        public static Body convert(Body body, BlockShapes shapes, Diagnostics diagnostics) {
            return new ObjectToBody(diagnostics).convertBody(body.attributes(), shapes, body.range(), false);
        }

        private Body convertBody(List<AttributeSyntax> entries, BlockShapes shapes, SourceRange range, boolean nested) {
            List<AttributeSyntax> attributes = new ArrayList<>();
            List<Block> blocks = new ArrayList<>();
            Map<String, SourceRange> nameRanges = new HashMap<>();
            for (AttributeSyntax attribute : entries) {
                // An expression in place of a nested block's label computes the block, as driver = ... does in HCL.
                boolean computed = nested && attribute.expression() instanceof TemplateWrap;
                Optional<BlockShape> shape =
                        shapes.shape(attribute.name()).filter(block -> !computed || block.labels() == 0);
                if (shape.isPresent()) {
                    collectBlocks(attribute, List.of(), shape.get(), attribute.expression(), attribute.range(), blocks);
                } else if (!attribute.name().equals(COMMENT_KEY)) {
                    SourceRange first = nameRanges.putIfAbsent(attribute.name(), attribute.nameRange());
                    if (first == null) {
                        MappingEntries.reportDuplicates(attribute.expression(), diagnostics);
                        attributes.add(attribute);
                    } else {
                        diagnostics.error(
                                "Attribute redefined",
                                "The attribute \"" + attribute.name() + "\" was already set on line "
                                        + first.start().line() + ". Each attribute may be set only once.",
                                attribute.nameRange());
                    }
                }
            }
            return new Body(attributes, blocks, range);
        }

        private void collectBlocks(
                AttributeSyntax blockEntry,
                List<Label> labels,
                BlockShape shape,
                Expression value,
                SourceRange range,
                List<Block> blocks) {
            switch (value) {
                case TupleConstructor list -> {
                    for (Expression item : list.items()) {
                        if (item instanceof TupleConstructor) {
                            reportInvalidBlock(blockEntry, labels, shape, item);
                        } else {
                            collectBlocks(blockEntry, labels, shape, item, item.range(), blocks);
                        }
                    }
                }
                case ObjectConstructor object
                when labels.size() < shape.labels() ->
                    toAttributes(object).forEach(entry -> {
                        List<Label> extendedLabels = new ArrayList<>(labels);
                        extendedLabels.add(new Label(entry.name(), entry.nameRange()));
                        collectBlocks(blockEntry, extendedLabels, shape, entry.expression(), entry.range(), blocks);
                    });
                case ObjectConstructor object -> {
                    BlockShapes nestedShapes = shape.nestedShapes()
                            .apply(labels.stream().map(Label::text).toList());
                    Body body = convertBody(toAttributes(object), nestedShapes, object.range(), true);
                    SourceRange header = labels.isEmpty()
                            ? blockEntry.nameRange()
                            : labels.getLast().range();
                    blocks.add(new Block(
                            blockEntry.name(), blockEntry.nameRange(), labels, body, header, range.to(header)));
                }
                default -> reportInvalidBlock(blockEntry, labels, shape, value);
            }
        }

        private List<AttributeSyntax> toAttributes(ObjectConstructor object) {
            List<AttributeSyntax> attributes = new ArrayList<>();
            for (ObjectEntry entry : object.entries()) {
                if (entry.key() instanceof Literal.Text name) {
                    attributes.add(new AttributeSyntax(name.value(), name.range(), entry.value(), entry.range()));
                } else {
                    diagnostics.error(
                            "Template not allowed in name",
                            "Attribute and block names must be literal strings. They cannot contain \"${\" or \"%{\".",
                            entry.key().range());
                }
            }
            return attributes;
        }

        private void reportInvalidBlock(
                AttributeSyntax blockEntry, List<Label> labels, BlockShape shape, Expression value) {
            String blockName = "\"" + blockEntry.name() + "\"";
            if (!labels.isEmpty()) {
                blockName += " \"" + labels.getLast().text() + "\"";
            }
            String requirement = labels.size() < shape.labels()
                    ? " needs a mapping from names to mappings here."
                    : " needs a mapping here. Write {} for an empty block.";
            diagnostics.error("Invalid block", blockName + requirement, value.range());
        }
    }
}
