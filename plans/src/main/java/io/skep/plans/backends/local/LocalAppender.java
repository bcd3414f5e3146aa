package io.skep.plans.backends.local;

import io.skep.plans.core.format.AtomicFile;
import io.skep.plans.core.store.Backend.Appender;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Appends durably to a local file. It uses a stream instead of a channel because steps get interrupted, and an
 * interrupt closes a channel permanently.
 */
final class LocalAppender implements Appender {
    private final Path file;
    private final FileOutputStream stream;

    private LocalAppender(Path file, FileOutputStream stream) {
        this.file = file;
        this.stream = stream;
    }

    /** Creates the file, or returns empty if it already exists. */
    static Optional<Appender> create(Path file) {
        try {
            FileOutputStream stream = AtomicFile.create(file);
            AtomicFile.syncParentDirectory(file);
            return Optional.of(new LocalAppender(file, stream));
        } catch (FileAlreadyExistsException alreadyExists) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot create " + file + ": " + e.getMessage(), e);
        }
    }

    @Override
    public synchronized void append(byte[] content) {
        try {
            stream.write(content);
            stream.getFD().sync();
        } catch (IOException e) {
            closeAfterFailure(e);
            throw new UncheckedIOException("Cannot write " + file + ": " + e.getMessage(), e);
        }
    }

    /** Closes the stream so that nothing is appended after a line that may be incomplete. */
    private void closeAfterFailure(IOException failure) {
        try {
            stream.close();
        } catch (IOException closeFailure) {
            failure.addSuppressed(closeFailure);
        }
    }

    @Override
    public synchronized void close() {
        try {
            stream.close();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot close " + file + ": " + e.getMessage(), e);
        }
    }
}
