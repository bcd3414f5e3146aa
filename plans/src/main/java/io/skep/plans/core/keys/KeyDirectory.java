package io.skep.plans.core.keys;

import io.skep.plans.core.format.AtomicFile;
import io.skep.plans.core.format.Sha256;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.local.GeneratedKeys;
import io.skep.plans.local.LocalDirectory;
import io.skep.plans.warning.PlanWarnings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads and writes the generated keys in the local data directory. The file {@code keys.synced} lists digests of the
 * key files as they were last downloaded from or uploaded to the backend. With it, skep can distinguish an outdated
 * copy, which may be overwritten, from a key that exists nowhere else.
 *
 * @param path the workspace's data directory
 */
public record KeyDirectory(Path path) {
    private static final String SYNCED_FILE = "keys.synced";

    /**
     * Returns whether a relative path is one at which skep generates a key. A user's own key in these directories does
     * not match, so it is never uploaded.
     */
    static boolean isKeyFile(String name) {
        return name.equals(GeneratedKeys.UNLOCK_KEY)
                || name.matches(
                        "keys/[^/]+_ed25519(\\.pub)?|tls/authority\\.json|tls/(?!\\.\\.?/)[^/]+/(ca|cert|key)\\.pem");
    }

    /** Returns the contents of all key files by relative path. */
    public SortedMap<String, String> read() {
        SortedMap<String, String> files = new TreeMap<>();
        collect(GeneratedKeys.SSH, files);
        collect(GeneratedKeys.TLS, files);
        return files;
    }

    private void collect(String name, SortedMap<String, String> files) {
        Path file = path.resolve(name);
        if (isKeyFile(name)) {
            readIfExists(file).ifPresent(content -> files.put(name, content));
        } else if (name.chars().filter(character -> character == '/').count() < 2 && Files.isDirectory(file)) {
            LocalDirectory.childrenIfExists(file).forEach(child -> collect(name + "/" + child.getFileName(), files));
        }
    }

    /** Returns the file versions that were last synchronized, for {@link #restore}. */
    public Set<String> syncedVersions() {
        return readIfExists(path.resolve(SYNCED_FILE)).orElse("").lines().collect(Collectors.toSet());
    }

    /** Records that the backend has this bundle. */
    public void markSynced(KeyBundle bundle) {
        String lines = bundle.files().entrySet().stream()
                .map(file -> version(bundle, file.getKey(), file.getValue()) + "\n")
                .collect(Collectors.joining());
        if (!readIfExists(path.resolve(SYNCED_FILE)).orElse("").equals(lines)) {
            write(SYNCED_FILE, lines);
        }
    }

    /**
     * Updates the files from a bundle. A file that was never synchronized is copied to {@code replaced-keys} before it is overwritten.
     *
     * @param synced the result of {@link #syncedVersions} from before the bundle was read
     * @param locked whether the caller holds the state lock. Without the lock, a file that has changed only locally is
     *     kept, because a running apply may have just written it.
     * @return warnings for the user
     */
    public List<Diagnostic> restore(KeyBundle bundle, Set<String> synced, boolean locked) {
        SortedMap<String, String> local = read();
        Stream.Builder<Diagnostic> warnings = Stream.builder();
        bundle.files().forEach((name, content) -> {
            String localContent = local.get(name);
            if (localContent == null) {
                write(name, content);
            } else if (!localContent.equals(content) && (locked || !synced.contains(version(bundle, name, content)))) {
                // The two versions differ, and either the caller holds the lock or the backend's version is new. So the
                // backend's version wins. Back up the local version first if it exists nowhere else.
                if (!synced.contains(version(bundle, name, localContent))) {
                    String copy = "replaced-keys/" + name + "."
                            + Sha256.hex(localContent).substring(0, 8);
                    write(copy, localContent);
                    warnings.add(PlanWarnings.KEY_FILE_REPLACED.of(
                            path.resolve(name) + " differed from the one stored with the state and was replaced."
                                    + " The previous file is " + path.resolve(copy) + "."));
                }
                write(name, content);
            }
        });
        // A synchronized file that the bundle no longer has was deleted from the backend, so delete it here too.
        local.forEach((name, content) -> {
            if (!bundle.files().containsKey(name) && synced.contains(version(bundle, name, content))) {
                delete(path.resolve(name));
            }
        });
        markSynced(bundle);
        return warnings.build().toList();
    }

    private static String version(KeyBundle bundle, String name, String content) {
        return Sha256.hex(bundle.lineage() + "\n" + name + "\n" + content);
    }

    /**
     * Writes a file atomically. The temporary name is unique because commands that take no lock may restore keys
     * concurrently.
     */
    private void write(String name, String content) {
        Path file = path.resolve(name);
        Path directory = file.resolveSibling("");
        Path temporary = file.resolveSibling("." + UUID.randomUUID());
        try {
            Files.createDirectories(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            GeneratedKeys.keepOutOfGit(path);
            AtomicFile.write(temporary, content.getBytes(StandardCharsets.UTF_8));
            AtomicFile.moveIntoPlace(temporary, file);
            AtomicFile.syncParentDirectory(file);
        } catch (IOException e) {
            throw failure("write", file, e);
        }
    }

    private void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw failure("delete", file, e);
        }
        Path directory = file.getParent();
        if (directory != null
                && !directory.equals(path)
                && LocalDirectory.childrenIfExists(directory).isEmpty()) {
            delete(directory);
        }
    }

    private static Optional<String> readIfExists(Path file) {
        try {
            return Optional.of(Files.readString(file));
        } catch (NoSuchFileException absent) {
            return Optional.empty();
        } catch (IOException e) {
            throw failure("read", file, e);
        }
    }

    private static UncheckedIOException failure(String verb, Path file, IOException cause) {
        return new UncheckedIOException("Cannot " + verb + " " + file + ": " + cause.getMessage(), cause);
    }
}
