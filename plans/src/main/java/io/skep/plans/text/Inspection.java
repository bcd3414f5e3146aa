package io.skep.plans.text;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The mode in which the language server reads a topology. Opening a file in an editor must never run anything.
 *
 * <p>While a thread is inspecting, the editor's unsaved text takes the place of a file's content. A value that would
 * need a program or a request is unknown.
 *
 * <p>As a safeguard, all code that starts a process, sends an HTTP request or replaces a file calls {@link #refuse}
 * first. Code that overlooks this mode therefore fails, instead of running something.
 */
public final class Inspection {
    private static final ScopedValue<Inspection> CURRENT = ScopedValue.newInstance();

    private final Map<Path, String> unsaved;
    private final Map<Path, Optional<DiskVersion>> touched = new HashMap<>();
    private boolean hasUnknowns;

    /** What tells two versions of a file apart. A directory gets a new version when an entry is added or removed. */
    private record DiskVersion(
            FileTime modified, long size, @Nullable Object inode) {
        static Optional<DiskVersion> of(Path path) {
            try {
                BasicFileAttributes found = Files.readAttributes(path, BasicFileAttributes.class);
                return Optional.of(new DiskVersion(found.lastModifiedTime(), found.size(), found.fileKey()));
            } catch (IOException _) {
                // The code that reads the path reports why it cannot.
                return Optional.empty();
            }
        }
    }

    /** Creates an inspection for one thread, given the unsaved texts by their absolute, normalized paths. */
    public Inspection(Map<Path, String> unsaved) {
        this.unsaved = Map.copyOf(unsaved);
    }

    /** Runs an action on this thread, as part of this inspection. */
    public <T, X extends Throwable> T run(ScopedValue.CallableOp<T, X> action) throws X {
        return ScopedValue.where(CURRENT, this).call(action);
    }

    /** Returns the files that were looked for, and the directories that were listed. */
    public Set<Path> touched() {
        return Set.copyOf(touched.keySet());
    }

    /** Returns those of {@link #touched} that were written, created or deleted since this inspection first saw them. */
    public List<Path> changedOnDisk() {
        return touched.entrySet().stream()
                .filter(entry -> !entry.getValue().equals(DiskVersion.of(entry.getKey())))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Notes that the result depends on a path that the caller reads by itself, and returns that path. */
    public static Path dependOn(Path path) {
        if (isActive()) {
            touch(path);
        }
        return path;
    }

    public static boolean isActive() {
        return CURRENT.isBound();
    }

    /** Throws during an inspection. The action completes the sentence "An inspection must not". */
    public static void refuse(String action) {
        if (isActive()) {
            throw new IllegalStateException("An inspection must not " + action);
        }
    }

    /**
     * Called before getting a value from outside. Returns true during an inspection, and notes that a value has stayed
     * unknown.
     */
    public static boolean leavesUnknown() {
        if (isActive()) {
            CURRENT.get().hasUnknowns = true;
        }
        return isActive();
    }

    /** Returns whether {@link #leavesUnknown} has applied to a value. */
    public static boolean hasUnknowns() {
        return isActive() && CURRENT.get().hasUnknowns;
    }

    /** Returns the unsaved content of a file. Throws for a pipe or a device, which might never end. */
    static Optional<byte[]> unsavedContent(Path file) throws IOException {
        Optional<String> text = unsavedText(file);
        if (isActive() && text.isEmpty() && Files.exists(file) && !Files.isRegularFile(file)) {
            throw new IOException("it is not a regular file");
        }
        return text.map(found -> found.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns whether a path is a regular file, or will be once it is saved. */
    public static boolean isFile(Path file) {
        return unsavedText(file).isPresent() || Files.isRegularFile(file);
    }

    /** Returns whether a path is a directory, or will be once a file in it is saved. */
    public static boolean isDirectory(Path directory) {
        return !unsavedIn(directory).isEmpty() || Files.isDirectory(directory);
    }

    /** Returns the regular files of a directory, and those that are not saved yet, sorted. */
    public static List<Path> filesIn(Path directory) throws IOException {
        List<Path> unsavedFiles = unsavedIn(directory);
        try (Stream<Path> saved =
                unsavedFiles.isEmpty() || Files.isDirectory(directory) ? Files.list(directory) : Stream.empty()) {
            return Stream.concat(saved.filter(Files::isRegularFile), unsavedFiles.stream())
                    .distinct()
                    .sorted()
                    .toList();
        }
    }

    private static Optional<String> unsavedText(Path file) {
        return isActive() ? Optional.ofNullable(CURRENT.get().unsaved.get(touch(file))) : Optional.empty();
    }

    private static List<Path> unsavedIn(Path directory) {
        if (!isActive()) {
            return List.of();
        }
        Path normalized = touch(directory);
        return CURRENT.get().unsaved.keySet().stream()
                .filter(file -> normalized.equals(file.getParent()))
                .map(file -> directory.resolve(normalized.relativize(file)))
                .toList();
    }

    private static Path touch(Path path) {
        Path normalized = path.toAbsolutePath().normalize();
        CURRENT.get().touched.computeIfAbsent(normalized, DiskVersion::of);
        return normalized;
    }
}
