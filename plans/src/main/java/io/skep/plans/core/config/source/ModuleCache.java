package io.skep.plans.core.config.source;

import io.skep.plans.core.config.files.TopologyFiles;
import io.skep.plans.core.format.AtomicFile;
import io.skep.plans.core.format.Sha256;
import io.skep.plans.local.LocalDirectory;
import io.skep.plans.text.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The files of fetched commits and packages, each in {@code .skep/modules/ID} with a checksum and a list of names beside it.
 * An entry appears whole or not at all. Earlier ones stay, because a saved plan or a running apply may still read them.
 */
public record ModuleCache(Path topologyDirectory) {

    /** The cache's path in the topology's directory. */
    public static final String DIRECTORY = ".skep/modules";

    public Path directory() {
        return topologyDirectory.resolve(DIRECTORY);
    }

    /**
     * Returns whether the files of an entry are there, exactly as they were fetched. Other files do not count unless they
     * could be read as part of a module, because many of Terraform's modules write into {@code path.module}.
     */
    public boolean isIntact(String id) {
        try {
            Path root = directory().resolve(id);
            List<Path> files = filesIn(root);
            // Without the list, every file counts.
            if (Files.exists(namesFile(id))) {
                Set<String> fetched = Set.copyOf(Files.readAllLines(namesFile(id)));
                files = files.stream()
                        .filter(file -> fetched.contains(nameOf(root, file)) || TopologyFiles.mayBeSource(file))
                        .toList();
            }
            return Files.readString(checksumFile(id)).equals(checksum(root, files, Files::isExecutable));
        } catch (IOException | UncheckedIOException _) {
            // Missing and unreadable files have the same remedy: fetching again, which reports what stands in its way.
            return false;
        }
    }

    /** Moves a fetched directory into the cache, in place of a damaged copy. Only one process may add at a time. */
    public void add(String id, Path root) throws IOException {
        if (!isIntact(id)) {
            List<Path> files = filesIn(root);
            LocalDirectory.deleteRecursively(directory().resolve(id));
            Files.write(
                    namesFile(id),
                    files.stream().map(file -> nameOf(root, file)).toList());
            Files.writeString(checksumFile(id), checksum(root, files, Files::isExecutable));
            AtomicFile.moveIntoPlace(root, directory().resolve(id));
        }
    }

    /** Returns the checksum of a directory for the lock file. It leaves out modes, which not every archive or disk keeps. */
    public static String contentId(Path root) throws IOException {
        return checksum(root, filesIn(root), _ -> false);
    }

    private Path checksumFile(String id) {
        return directory().resolve(id + ".sha256");
    }

    private Path namesFile(String id) {
        return directory().resolve(id + ".names");
    }

    private static String nameOf(Path root, Path file) {
        return root.relativize(file).toString().replaceAll("[\r\n]", " ");
    }

    private static List<Path> filesIn(Path root) throws IOException {
        try (Stream<Path> paths = Files.walk(root)) {
            return paths.filter(ModuleCache::isContent).sorted().toList();
        }
    }

    private static String checksum(Path root, List<Path> files, Predicate<Path> isProgram) throws IOException {
        StringBuilder listing = new StringBuilder();
        for (Path file : files) {
            listing.append(root.relativize(file) + "\0" + describe(file, isProgram) + "\0");
        }
        return Sha256.hex(listing.toString());
    }

    /** Looking at the cache in an editor or the Finder does not damage it. */
    private static boolean isContent(Path file) {
        return (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) || Files.isSymbolicLink(file))
                && !TopologyFiles.isMetadata(file)
                && !file.endsWith(".DS_Store");
    }

    private static String describe(Path file, Predicate<Path> isProgram) throws IOException {
        if (Files.isSymbolicLink(file)) {
            return "link " + Files.readSymbolicLink(file);
        }
        try (InputStream content = Files.newInputStream(file)) {
            return (isProgram.test(file) ? "program " : "file ") + Digests.hex("SHA-256", content);
        }
    }
}
