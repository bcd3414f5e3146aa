package io.skep.swarm.build.context;

import io.skep.plans.core.format.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/**
 * The files that a build can see. The digest and the packed archive come from one listing, so that a plan notices a
 * change to exactly the files that reach the builder.
 *
 * @param paths the included files, links and directories, relative to the root and sorted
 */
public record BuildContext(Path root, Path dockerfile, List<String> paths) {
    /** The name of the Dockerfile in a packed context. */
    public static final String PACKED_DOCKERFILE = "Dockerfile";

    /** The name of the context directory in a packed context. */
    public static final String PACKED_DIRECTORY = "context";

    private static final String IGNORE_FILE = ".dockerignore";

    /** Holds the state and private keys, and changes with every apply. It is never part of a context. */
    private static final String DATA_DIRECTORY = ".skep";

    /**
     * Lists a context. An ignore file that is named after the Dockerfile takes precedence over {@code .dockerignore}.
     *
     * @param dockerfile the Dockerfile's path, relative to the directory
     * @throws IOException with a message for the user
     */
    public static BuildContext read(Path directory, String dockerfile) throws IOException {
        if (!Files.isDirectory(directory)) {
            throw new IOException("the context " + directory.normalize() + " is not a directory");
        }
        Path root = directory.toRealPath();
        Path file = root.resolve(dockerfile).normalize();
        if (!Files.isRegularFile(file)) {
            throw new IOException("the Dockerfile " + file + " does not exist");
        }
        Path ownIgnoreFile = Path.of(file + IGNORE_FILE);
        Path ignoreFile = Files.exists(ownIgnoreFile) ? ownIgnoreFile : root.resolve(IGNORE_FILE);
        try {
            String patterns =
                    Files.exists(ignoreFile) ? new String(Files.readAllBytes(ignoreFile), StandardCharsets.UTF_8) : "";
            List<String> paths = new ArrayList<>();
            list(root, "", DockerIgnore.parse(ignoreFile.toString(), patterns), paths);
            return new BuildContext(root, file, List.copyOf(paths));
        } catch (AccessDeniedException e) {
            throw unreadable(e);
        }
    }

    private static IOException unreadable(AccessDeniedException cause) {
        return new IOException("permission to read " + cause.getFile() + " is denied", cause);
    }

    private static void list(Path root, String prefix, DockerIgnore ignore, List<String> paths) throws IOException {
        List<String> names;
        try (Stream<Path> children = Files.list(root.resolve(prefix))) {
            names = children.map(child -> child.getFileName().toString())
                    .sorted()
                    .toList();
        }
        for (String name : names) {
            String path = prefix + name;
            BasicFileAttributes attributes =
                    Files.readAttributes(root.resolve(path), BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            if (attributes.isOther() || name.equals(DATA_DIRECTORY)) {
                continue;
            }
            boolean included = !ignore.excludes(path);
            if (included) {
                paths.add(path);
            }
            if (attributes.isDirectory() && (included || ignore.mayIncludeInside(path))) {
                list(root, path + "/", ignore, paths);
            }
        }
    }

    /**
     * Returns a digest of the Dockerfile and of each path's name, content and executable bit. Times, owners and other
     * permissions are left out, because they differ between two checkouts of the same source.
     */
    public String digest() throws IOException {
        try {
            StringBuilder listing = new StringBuilder(digestOf(dockerfile));
            for (String path : paths) {
                Path file = root.resolve(path);
                PosixFileAttributes attributes = attributesOf(file);
                listing.append('\0').append(path).append('\0');
                if (attributes.isSymbolicLink()) {
                    listing.append("link ").append(Files.readSymbolicLink(file));
                } else if (attributes.isRegularFile()) {
                    boolean executable = attributes.permissions().contains(PosixFilePermission.OWNER_EXECUTE);
                    listing.append(executable ? "program " : "file ").append(digestOf(file));
                }
            }
            return Sha256.hex(listing.toString().getBytes(StandardCharsets.UTF_8));
        } catch (AccessDeniedException e) {
            throw unreadable(e);
        }
    }

    private static String digestOf(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return Sha256.hex(in);
        }
    }

    /** Writes a tar archive that holds {@link #PACKED_DOCKERFILE} and {@link #PACKED_DIRECTORY}. */
    public void pack(OutputStream out) throws IOException {
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(out, StandardCharsets.UTF_8.name())) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
            tar.setAddPaxHeadersForNonAsciiNames(true);
            add(tar, PACKED_DOCKERFILE, dockerfile.toRealPath());
            Path ownIgnoreFile = Path.of(dockerfile + IGNORE_FILE);
            boolean isOverridden = Files.exists(ownIgnoreFile);
            add(tar, PACKED_DIRECTORY, root);
            for (String path : paths) {
                // The builder would apply the overridden file a second time.
                if (!(isOverridden && path.equals(IGNORE_FILE))) {
                    add(tar, PACKED_DIRECTORY + "/" + path, root.resolve(path));
                }
            }
        }
    }

    private static void add(TarArchiveOutputStream tar, String name, Path file) throws IOException {
        PosixFileAttributes attributes = attributesOf(file);
        TarArchiveEntry entry;
        if (attributes.isSymbolicLink()) {
            entry = new TarArchiveEntry(name, TarConstants.LF_SYMLINK);
            entry.setLinkName(Files.readSymbolicLink(file).toString());
        } else {
            entry = new TarArchiveEntry(attributes.isDirectory() ? name + "/" : name);
            entry.setSize(attributes.isDirectory() ? 0 : attributes.size());
        }
        entry.setMode((Integer) Files.getAttribute(file, "unix:mode", LinkOption.NOFOLLOW_LINKS));
        // BuildKit reuses its copy of a file whose size and time are unchanged.
        entry.setLastModifiedTime(attributes.lastModifiedTime());
        tar.putArchiveEntry(entry);
        if (attributes.isRegularFile()) {
            Files.copy(file, tar);
        }
        tar.closeArchiveEntry();
    }

    private static PosixFileAttributes attributesOf(Path file) throws IOException {
        return Files.readAttributes(file, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    }
}
