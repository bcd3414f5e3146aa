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
 * A folder of Debian's packages, as {@code apt-get --download-only} leaves them.
 *
 * @param files all that end in {@code .deb}, by name
 * @param engine the name and version of the engine among them
 */
record PackageDirectory(List<Path> files, String engine, Architecture architecture) {

    /** File names of packages: deb(5), "name_version_architecture"; a colon is written as %3a. */
    private static final Pattern ENGINE = Pattern.compile("((?:docker\\.io|docker-ce)_[^_]+)_([^_]+)\\.deb");

    PackageDirectory {
        files = List.copyOf(files);
    }

    /** Looks what is in a folder; IOException where there is no engine in it, or nobody could say which of several hosts would get. */
    static PackageDirectory of(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            throw new IOException("there is no folder " + folder);
        }
        List<Path> files;
        try (Stream<Path> all = Files.list(folder)) {
            files = all.filter(file -> file.toString().endsWith(".deb"))
                    .sorted()
                    .toList();
        }
        List<Matcher> engines = files.stream()
                .map(file -> ENGINE.matcher(String.valueOf(file.getFileName())))
                .filter(Matcher::matches)
                .toList();
        if (engines.isEmpty()) {
            throw new IOException(folder + " has no package docker.io_..._....deb or docker-ce_..._....deb in it");
        } else if (engines.size() > 1) {
            throw new IOException(folder + " has more than one engine in it, "
                    + engines.stream().map(each -> each.group()).collect(Collectors.joining(" and "))
                    + "; leave the one that hosts are to get");
        }
        Matcher engine = engines.getFirst();
        return new PackageDirectory(
                files,
                engine.group(1).replace("%3a", ":").replace('_', ' '),
                architecture(engine.group(2))
                        .orElseThrow(
                                () -> new IOException(engine.group() + " is for a processor that skep does not know")));
    }

    /** Debian has words of its own for some. */
    private static Optional<Architecture> architecture(String word) {
        return Architecture.of(
                switch (word) {
                    case "armhf", "armel" -> "arm";
                    case "ppc64el" -> "ppc64le";
                    default -> word;
                });
    }

    /** Writes them as one tar, the same bytes for the same packages. */
    void pack(Path file) throws IOException {
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(Files.newOutputStream(file))) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
            for (Path each : files) {
                TarArchiveEntry entry = new TarArchiveEntry(String.valueOf(each.getFileName()));
                entry.setSize(Files.size(each));
                entry.setModTime(0);
                entry.setUserName("root");
                entry.setGroupName("root");
                tar.putArchiveEntry(entry);
                Files.copy(each, tar);
                tar.closeArchiveEntry();
            }
        }
    }
}
