package io.skep.cli.lsp.document;

import java.nio.file.Path;
import java.util.Optional;

/** The files as the user sees them: an editor's unsaved text takes the place of what is on disk. */
@FunctionalInterface
public interface DocumentSource {
    /** Returns the text of a file, or empty if it is not open and cannot be read, or is too large to analyze. */
    Optional<TextDocument> find(Path file);
}
