package io.skep.cli.takeover;

import io.skep.plans.core.format.AtomicFile;
import io.skep.plans.core.format.Sha256;
import io.skep.plans.core.format.SourceFileWriter;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.files.GeneratedFiles;
import io.skep.plans.text.UserFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Writes the files of {@code skep adopt -terraform} so that they can be undone, even after the process was killed.
 *
 * <p>Before each write, a journal in the data directory records the file's former content. skep makes no plan while
 * that journal exists, because the files and the state may disagree until both are written. Not thread-safe.
 */
public final class PendingFiles implements AutoCloseable {

    private static final String JOURNAL = "adopt-pending.properties";
    private static final String WRITTEN = "written:";
    private static final String BEFORE = "before:";

    private final Path directory;
    private final Path dataDirectory;
    private final Path journal;
    private final Properties entries = new Properties();
    private final FileChannel lock;
    private final boolean resumed;

    /** Opens the journal, and undoes what an interrupted run wrote. */
    public PendingFiles(Path directory, Path dataDirectory) {
        this.directory = directory;
        this.dataDirectory = dataDirectory;
        this.journal = dataDirectory.resolve(JOURNAL);
        this.lock = lock(dataDirectory);
        this.resumed = Files.exists(journal);
        if (resumed) {
            try (InputStream input = Files.newInputStream(journal)) {
                entries.load(input);
                restore();
            } catch (IOException e) {
                throw new UncheckedIOException("Cannot undo the interrupted takeover in " + journal, e);
            }
        }
    }

    /**
     * Takes a lock that tells a run in progress from an interrupted one. The state's own lock will not do, because the
     * files that are being written say where the state is.
     */
    private static FileChannel lock(Path dataDirectory) {
        try {
            FileChannel channel = FileChannel.open(
                    Files.createDirectories(dataDirectory).resolve("adopt.lock"),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.WRITE);
            if (channel.tryLock() == null) {
                channel.close();
                throw new UserError("Another `skep adopt` is running in this directory. Wait for it to end.");
            }
            return channel;
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot lock " + dataDirectory, e);
        }
    }

    @Override
    public void close() {
        try {
            lock.close();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot unlock " + dataDirectory, e);
        }
    }

    /** Refuses to go on while a takeover is unfinished. */
    public static void requireNone(Path dataDirectory) {
        if (Files.exists(dataDirectory.resolve(JOURNAL))) {
            throw new UserError(
                    "`skep adopt -terraform` has not finished, so the files and the state may disagree. Nothing was changed.",
                    NextStep.manual(
                            "Run the same `skep adopt` command again. If you have finished its work by hand, delete "
                                    + dataDirectory.resolve(JOURNAL) + "."));
        }
    }

    /** Writes the journal, which marks the takeover as unfinished until {@link #finish}. */
    public void begin() {
        try {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            entries.store(bytes, "Format 1. What an unfinished `skep adopt -terraform` has written.");
            AtomicFile.write(journal, bytes.toByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write " + journal, e);
        }
    }

    /** Creates or replaces a file. */
    public void write(String name, String text) {
        write(name, text, /* secret= */ false);
    }

    /** Creates or replaces a file. Only its owner can read a new one. */
    public void writeSecret(String name, String text) {
        write(name, text, /* secret= */ true);
    }

    private void write(String name, String text, boolean secret) {
        Path file = directory.resolve(name);
        try {
            boolean exists = Files.exists(file);
            if (exists && !entries.containsKey(WRITTEN + name)) {
                entries.setProperty(BEFORE + name, Files.readString(file));
            }
            entries.setProperty(WRITTEN + name, entries.getProperty(WRITTEN + name, "") + " " + Sha256.hex(text));
            begin();
            if (exists) {
                SourceFileWriter.write(file, text);
            } else {
                AtomicFile.write(file, text.getBytes(StandardCharsets.UTF_8));
                if (!secret) {
                    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write " + file + ": " + UserFiles.reason(e), e);
        }
    }

    /** Returns the names of the files that this run has written, and whether each existed before. */
    public SortedMap<String, Boolean> written() {
        return entries.stringPropertyNames().stream()
                .filter(key -> key.startsWith(WRITTEN))
                .map(key -> key.substring(WRITTEN.length()))
                .collect(Collectors.toMap(
                        name -> name, name -> entries.containsKey(BEFORE + name), (first, _) -> first, TreeMap::new));
    }

    /**
     * Undoes the files of a run that has not written the state. After an earlier interrupted run, the journal stays,
     * because that run may have written the state.
     */
    public void abandon() {
        try {
            restore();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot undo the takeover in " + directory, e);
        }
        if (!resumed) {
            finish();
        }
    }

    public void finish() {
        new GeneratedFiles(dataDirectory).remove(JOURNAL);
    }

    /** A file that the user has edited since stays as it is. */
    private void restore() throws IOException {
        for (String name : written().keySet()) {
            Path file = directory.resolve(name);
            String before = entries.getProperty(BEFORE + name);
            if (Files.exists(file)
                    && entries.getProperty(WRITTEN + name)
                            .contains(Sha256.hex(new String(Files.readAllBytes(file), StandardCharsets.UTF_8)))) {
                if (before == null) {
                    Files.delete(file);
                } else {
                    SourceFileWriter.write(file, before);
                }
            }
        }
        entries.clear();
    }
}
