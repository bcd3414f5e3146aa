package io.skep.provision.bundle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * A directory of Debian packages, such as {@code apt-get --download-only} produces.
 *
 * @param files all {@code .deb} files, sorted by name
 * @param engine the name and version of the engine package
 */
record PackageDirectory(List<Path> files, String engine, Architecture architecture) {

    /**
     * Matches the file name of an engine package. The format is "name_version_architecture" (see deb(5)), with a colon
     * encoded as %3a.
     */
    private static final Pattern ENGINE_FILE_NAME = Pattern.compile("((?:docker\\.io|docker-ce)_[^_]+)_([^_]+)\\.deb");

    PackageDirectory {
        files = List.copyOf(files);
    }

    /**
     * Scans a directory of packages.
     *
     * @throws IOException unless the directory contains exactly one engine package
     */
    static PackageDirectory scan(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            throw new IOException("directory " + directory + " does not exist");
        }
        List<Path> files;
        try (Stream<Path> entries = Files.list(directory)) {
            files = entries.filter(file -> file.toString().endsWith(".deb"))
                    .sorted()
                    .toList();
        }
        List<Matcher> engines = files.stream()
                .map(file -> ENGINE_FILE_NAME.matcher(String.valueOf(file.getFileName())))
                .filter(Matcher::matches)
                .toList();
        if (engines.isEmpty()) {
            throw new IOException(directory + " contains no docker.io_*.deb or docker-ce_*.deb package");
        } else if (engines.size() > 1) {
            throw new IOException(directory + " contains more than one engine package: "
                    + engines.stream().map(match -> match.group()).collect(Collectors.joining(" and "))
                    + "; keep only the one to install");
        }
        Matcher engine = engines.getFirst();
        return new PackageDirectory(
                files,
                engine.group(1).replace("%3a", ":").replace('_', ' '),
                parseArchitecture(engine.group(2))
                        .orElseThrow(
                                () -> new IOException(engine.group() + " is for an unsupported CPU architecture")));
    }

    /** Parses a Debian architecture name. Some of them differ from Docker's names. */
    private static Optional<Architecture> parseArchitecture(String debianName) {
        return Architecture.of(
                switch (debianName) {
                    case "armhf", "armel" -> "arm";
                    case "ppc64el" -> "ppc64le";
                    default -> debianName;
                });
    }

    /** Writes the packages to a tar file. The same packages always produce the same bytes. */
    void writeTar(Path file) throws IOException {
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(Files.newOutputStream(file))) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
            for (Path packageFile : files) {
                TarArchiveEntry entry = new TarArchiveEntry(String.valueOf(packageFile.getFileName()));
                entry.setSize(Files.size(packageFile));
                entry.setModTime(0);
                entry.setUserName("root");
                entry.setGroupName("root");
                tar.putArchiveEntry(entry);
                Files.copy(packageFile, tar);
                tar.closeArchiveEntry();
            }
        }
    }
}
