package io.skep.plans.hcl.data;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.hcl.syntax.Document;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.UserFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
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
        if (name.endsWith(".hcl")) {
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
}
