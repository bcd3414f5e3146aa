package io.skep.cli.lsp.document;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.lsp4j.Range;
import org.eclipse.lsp4j.TextDocumentContentChangeEvent;
import org.eclipse.lsp4j.TextDocumentItem;
import org.eclipse.lsp4j.VersionedTextDocumentIdentifier;

/** The files that the editor has open. One thread changes them, and any may read them. */
public final class OpenDocuments implements DocumentSource {

    /**
     * One version of an open file.
     *
     * @param uri the URI as the editor spells it
     */
    public record Buffer(String uri, int version, TextDocument document) {}

    private final Map<Path, Buffer> buffers = new ConcurrentHashMap<>();

    /** Returns the absolute, normalized path of a URI, or empty if it names no local file. */
    public static Optional<Path> pathOf(String uri) {
        try {
            // Some editors do not escape spaces and brackets in a path, and URI would reject them.
            URI parsed = new URI(uri.replace(" ", "%20").replace("[", "%5B").replace("]", "%5D"));
            boolean isLocal =
                    parsed.getAuthority() == null || parsed.getAuthority().equals("localhost");
            return "file".equalsIgnoreCase(parsed.getScheme()) && isLocal
                    ? Optional.ofNullable(parsed.getPath())
                            .map(path -> Path.of(path).normalize())
                            .filter(path -> path.isAbsolute() && path.getParent() != null)
                    : Optional.empty();
        } catch (URISyntaxException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Returns the URI of a file, in the editor's spelling if it is open. */
    public String uriOf(Path file) {
        return Optional.ofNullable(buffers.get(file))
                .map(Buffer::uri)
                .orElseGet(() -> file.toUri().toString());
    }

    /** Returns the open files as they are now. */
    public EditorSnapshot snapshot() {
        return new EditorSnapshot(buffers);
    }

    /** Opens a document, and returns its path if it has one. */
    public Optional<Path> open(TextDocumentItem item) {
        Optional<Path> path = pathOf(item.getUri());
        path.ifPresent(file -> buffers.put(
                file, new Buffer(item.getUri(), item.getVersion(), new TextDocument(file, item.getText()))));
        return path;
    }

    /** Applies edits in order, and returns the document's path if it is open. */
    public Optional<Path> change(VersionedTextDocumentIdentifier id, List<TextDocumentContentChangeEvent> edits) {
        return pathOf(id.getUri()).map(buffers::get).map(buffer -> {
            TextDocument document = buffer.document();
            for (TextDocumentContentChangeEvent edit : edits) {
                document = new TextDocument(document.path(), edited(document, edit));
            }
            buffers.put(document.path(), new Buffer(buffer.uri(), id.getVersion(), document));
            return document.path();
        });
    }

    private static String edited(TextDocument document, TextDocumentContentChangeEvent edit) {
        Range range = edit.getRange();
        if (range == null) {
            return edit.getText();
        }
        int start = document.offsetOf(range.getStart());
        int end = document.offsetOf(range.getEnd());
        return document.text().substring(0, Math.min(start, end))
                + edit.getText()
                + document.text().substring(Math.max(start, end));
    }

    /** Closes a document, and returns its path if it was open. */
    public Optional<Path> close(String uri) {
        return pathOf(uri).filter(file -> buffers.remove(file) != null);
    }

    @Override
    public Optional<TextDocument> find(Path file) {
        return snapshot().find(file);
    }
}
