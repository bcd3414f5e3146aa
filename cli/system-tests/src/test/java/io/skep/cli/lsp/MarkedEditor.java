package io.skep.cli.lsp;

import io.skep.cli.components.Components;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.eclipse.lsp4j.ClientCapabilities;
import org.eclipse.lsp4j.CompletionItem;
import org.eclipse.lsp4j.CompletionParams;
import org.eclipse.lsp4j.DefinitionParams;
import org.eclipse.lsp4j.DocumentFormattingParams;
import org.eclipse.lsp4j.DocumentRangeFormattingParams;
import org.eclipse.lsp4j.DocumentSymbol;
import org.eclipse.lsp4j.DocumentSymbolParams;
import org.eclipse.lsp4j.FormattingOptions;
import org.eclipse.lsp4j.Hover;
import org.eclipse.lsp4j.HoverParams;
import org.eclipse.lsp4j.Location;
import org.eclipse.lsp4j.Position;
import org.eclipse.lsp4j.Range;
import org.eclipse.lsp4j.TextDocumentIdentifier;
import org.eclipse.lsp4j.TextEdit;
import org.eclipse.lsp4j.jsonrpc.messages.Either;

/** An editor with one directory, which asks about the place that {@code ‸} marks in a text. */
final class MarkedEditor implements AutoCloseable {
    static final String CURSOR = "‸";

    private final Path directory;
    private final EditorClient client;

    MarkedEditor(Path directory) {
        this(directory, EditorClient.usualCapabilities());
    }

    MarkedEditor(Path directory, ClientCapabilities supported) {
        this.directory = directory;
        this.client = EditorClient.inProcess(Map.of(), Components.real(), supported);
    }

    EditorClient client() {
        return client;
    }

    void save(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    /** Opens a file with unsaved text. */
    TextDocumentIdentifier open(String name, String marked) {
        Path file = directory.resolve(name);
        client.open(file, marked.replace(CURSOR, ""));
        return EditorClient.id(file);
    }

    List<CompletionItem> completions(String name, String marked) {
        CompletionParams params = new CompletionParams(open(name, marked), cursorIn(marked));
        return EditorClient.await(client.requests().completion(params)).getLeft();
    }

    List<String> offered(String name, String marked) {
        return completions(name, marked).stream().map(CompletionItem::getLabel).toList();
    }

    List<String> offered(String marked) {
        return offered("main.hcl", marked);
    }

    /** Returns the text of the hover, or an empty string. */
    String hover(String name, String marked) {
        HoverParams params = new HoverParams(open(name, marked), cursorIn(marked));
        Hover hover = EditorClient.await(client.requests().hover(params));
        return hover == null ? "" : hover.getContents().getRight().getValue();
    }

    String hover(String marked) {
        return hover("main.hcl", marked);
    }

    /** Returns each definition as {@code FILE:LINE:CHARACTER}, counted from 0. */
    List<String> definitions(String name, String marked) {
        DefinitionParams params = new DefinitionParams(open(name, marked), cursorIn(marked));
        List<String> places = new ArrayList<>();
        for (Location location :
                EditorClient.await(client.requests().definition(params)).getLeft()) {
            Position start = location.getRange().getStart();
            Path file = directory.relativize(Path.of(URI.create(location.getUri())));
            places.add(file + ":" + start.getLine() + ":" + start.getCharacter());
        }
        return places;
    }

    List<String> definitions(String marked) {
        return definitions("main.hcl", marked);
    }

    List<DocumentSymbol> outline(String name, String text) {
        DocumentSymbolParams params = new DocumentSymbolParams(open(name, text));
        return EditorClient.await(client.requests().documentSymbol(params)).stream()
                .map(Either::getRight)
                .toList();
    }

    List<TextEdit> formatting(String name, String text) {
        DocumentFormattingParams params =
                new DocumentFormattingParams(open(name, text), new FormattingOptions(8, false));
        return List.copyOf(EditorClient.await(client.requests().formatting(params)));
    }

    List<TextEdit> formatting(String name, String text, Position start, Position end) {
        DocumentRangeFormattingParams params = new DocumentRangeFormattingParams(
                open(name, text), new FormattingOptions(8, false), new Range(start, end));
        return List.copyOf(EditorClient.await(client.requests().rangeFormatting(params)));
    }

    private static Position cursorIn(String marked) {
        String[] lines = marked.substring(0, marked.indexOf(CURSOR)).split("\r\n|\r|\n", -1);
        return new Position(lines.length - 1, lines[lines.length - 1].length());
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}
