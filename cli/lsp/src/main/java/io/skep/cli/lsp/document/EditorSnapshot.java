package io.skep.cli.lsp.document;

import io.skep.plans.text.UserFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The open files at one moment, and behind them the disk. */
public record EditorSnapshot(Map<Path, OpenDocuments.Buffer> buffers) implements DocumentSource {
    /** The size beyond which a file is not analyzed. */
    public static final int MAX_LENGTH = 2 << 20;

    public EditorSnapshot {
        buffers = Map.copyOf(buffers);
    }

    public Map<Path, String> unsavedTexts() {
        return buffers.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().document().text()));
    }

    @Override
    public Optional<TextDocument> find(Path file) {
        return Optional.ofNullable(buffers.get(file))
                .map(OpenDocuments.Buffer::document)
                .or(() -> read(file))
                .filter(document -> document.text().length() <= MAX_LENGTH);
    }

    private static Optional<TextDocument> read(Path file) {
        try {
            return Files.isRegularFile(file) && Files.size(file) <= MAX_LENGTH
                    ? Optional.of(new TextDocument(file, UserFiles.readText(file)))
                    : Optional.empty();
        } catch (IOException _) {
            // The topology's check reports a file that cannot be read.
            return Optional.empty();
        }
    }
}
