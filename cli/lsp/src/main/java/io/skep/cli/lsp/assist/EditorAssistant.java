package io.skep.cli.lsp.assist;

import io.skep.cli.lsp.assist.names.BlockSchemas;
import io.skep.cli.lsp.assist.names.FileRole;
import io.skep.cli.lsp.assist.names.LanguageElement;
import io.skep.cli.lsp.assist.names.NamesAtCursor;
import io.skep.cli.lsp.assist.names.TopologySketches;
import io.skep.cli.lsp.assist.sketch.EditorCursor;
import io.skep.cli.lsp.assist.sketch.FileSketch;
import io.skep.cli.lsp.document.OpenDocuments;
import io.skep.cli.lsp.document.TextDocument;
import io.skep.plans.core.config.BlockType;
import io.skep.plans.files.FormatTargets;
import io.skep.plans.text.SourceFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.eclipse.lsp4j.CompletionItem;
import org.eclipse.lsp4j.DocumentSymbol;
import org.eclipse.lsp4j.Hover;
import org.eclipse.lsp4j.Location;
import org.eclipse.lsp4j.Position;
import org.eclipse.lsp4j.Range;
import org.eclipse.lsp4j.SymbolInformation;
import org.eclipse.lsp4j.TextDocumentIdentifier;
import org.eclipse.lsp4j.TextDocumentPositionParams;
import org.eclipse.lsp4j.TextEdit;
import org.eclipse.lsp4j.jsonrpc.messages.Either;

/** Answers an editor's questions about a file. The answer is empty for a file that is not skep's or is too large. */
public final class EditorAssistant {
    /** The characters after which an editor should ask for completions. */
    public static final List<String> TRIGGER_CHARACTERS = List.of(".", "\"");

    private static final Pattern LINE_END = Pattern.compile("\r\n|\r|\n");

    private final OpenDocuments documents;
    private final BlockSchemas schemas;
    private final TopologySketches sketches;
    private final ElementView view;

    public EditorAssistant(List<BlockType> types, OpenDocuments documents, EditorFeatures features) {
        this.documents = documents;
        this.schemas = new BlockSchemas(types);
        this.sketches = new TopologySketches(types, documents);
        this.view = new ElementView(features);
    }

    public List<CompletionItem> complete(TextDocumentPositionParams params) {
        return question(params).map(this::complete).orElse(List.of());
    }

    private List<CompletionItem> complete(AskedPlace place) {
        Range replaced = place.wordRange();
        if (replaced.getStart().getLine() != replaced.getEnd().getLine()) {
            return List.of();
        }
        List<CompletionItem> items = new ArrayList<>();
        for (LanguageElement element : place.names().offered()) {
            items.add(view.completion(element, replaced, place.names().needsOnlyName()));
        }
        return items;
    }

    public Optional<Hover> hover(TextDocumentPositionParams params) {
        return question(params)
                .flatMap(place -> place.names()
                        .written()
                        .filter(element -> !element.detail().isEmpty())
                        .map(element -> view.hover(element, place.wordRange())));
    }

    public List<Location> definition(TextDocumentPositionParams params) {
        Optional<Location> declaration =
                question(params).flatMap(place -> place.names().written()).flatMap(LanguageElement::declaration);
        return declaration.map(this::inEditorsSpelling).stream().toList();
    }

    public List<Either<SymbolInformation, DocumentSymbol>> outline(TextDocumentIdentifier id) {
        return ownDocument(id)
                .map(FileSketch::of)
                .map(new FileOutline(view.features(), id.getUri())::of)
                .orElse(List.of());
    }

    /** Returns the edits that {@code skep fmt} would make, which are none if the file does not parse. */
    public List<TextEdit> format(TextDocumentIdentifier id) {
        return ownDocument(id).flatMap(EditorAssistant::format).stream().toList();
    }

    private static Optional<TextEdit> format(TextDocument document) {
        String text = document.text();
        return FormatTargets.format(new SourceFile(document.path().toString(), text))
                .formatted()
                .filter(formatted -> !formatted.equals(text))
                .map(formatted -> new TextEdit(document.rangeOf(0, text.length()), formatted));
    }

    /** Returns the edits that {@code skep fmt} would make in the lines that a range touches. */
    public List<TextEdit> formatLines(TextDocumentIdentifier id, Range range) {
        return ownDocument(id)
                .flatMap(document ->
                        format(document).map(whole -> changedLines(document.text(), whole.getNewText(), range)))
                .orElse(List.of());
    }

    private static List<TextEdit> changedLines(String text, String formatted, Range range) {
        String[] before = LINE_END.split(text, -1);
        String[] after = LINE_END.split(formatted, -1);
        // The formatter keeps every line of HCL. But a lone carriage return ends a line only in the editor.
        if (before.length != after.length) {
            return List.of();
        }
        int first = Math.max(0, range.getStart().getLine());
        Position end = range.getEnd();
        int last = end.getCharacter() == 0 && end.getLine() > first ? end.getLine() - 1 : end.getLine();
        return IntStream.rangeClosed(first, Math.min(last, before.length - 1))
                .filter(line -> !before[line].equals(after[line]))
                .mapToObj(line -> new TextEdit(
                        new Range(new Position(line, 0), new Position(line, before[line].length())), after[line]))
                .toList();
    }

    /** The cursor position that an editor's request is about, and the names that can stand there. */
    private record AskedPlace(TextDocument document, NamesAtCursor names) {
        Range wordRange() {
            return document.rangeOf(names.word().start(), names.word().end());
        }
    }

    private Optional<AskedPlace> question(TextDocumentPositionParams params) {
        Optional<TextDocument> found = document(params.getTextDocument());
        Optional<FileRole> role = found.map(TextDocument::path).flatMap(sketches::roleOf);
        if (found.isEmpty() || role.isEmpty()) {
            return Optional.empty();
        }
        TextDocument document = found.get();
        Position position = params.getPosition();
        int offset = document.offsetOf(position);
        // The protocol allows a character beyond the end of its line, but no line beyond the end of the file.
        if (document.positionOf(offset).getLine() != position.getLine()) {
            return Optional.empty();
        }
        return EditorCursor.at(FileSketch.of(document), offset)
                .map(cursor -> new NamesAtCursor(schemas, sketches, document.path(), role.get(), cursor))
                .map(names -> new AskedPlace(document, names));
    }

    private Optional<TextDocument> document(TextDocumentIdentifier id) {
        return OpenDocuments.pathOf(id.getUri()).flatMap(documents::find);
    }

    /** Returns the document if it is one of skep's files, and not another tool's. */
    private Optional<TextDocument> ownDocument(TextDocumentIdentifier id) {
        return document(id).filter(document -> sketches.roleOf(document.path()).isPresent());
    }

    /** Returns the location with the URI that the editor uses for the file, because one path has several valid URIs. */
    private Location inEditorsSpelling(Location location) {
        String uri =
                OpenDocuments.pathOf(location.getUri()).map(documents::uriOf).orElse(location.getUri());
        return new Location(uri, location.getRange());
    }
}
