package io.skep.cli.compatibility;

import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The recorded interface and stored data of one release: a directory under {@code released/} in the test resources. */
record Release(Path directory) {
    /** The {@code @MethodSource} that runs a test once for each release. */
    static final String ALL = "io.skep.cli.compatibility.Release#all";

    static List<Release> all() throws IOException, URISyntaxException {
        URL root = Objects.requireNonNull(Release.class.getResource("/released"), "test resource /released");
        try (Stream<Path> entries = Files.list(Path.of(root.toURI()))) {
            return entries.filter(Files::isDirectory).sorted().map(Release::new).toList();
        }
    }

    /** Returns the lines of the given files, in order. */
    List<String> lines(String... files) throws IOException {
        List<String> lines = new ArrayList<>();
        for (String file : files) {
            lines.addAll(Files.readAllLines(directory.resolve(file)));
        }
        return lines;
    }

    /** Extracts one project of {@code stored.tar.gz} into {@code target}. */
    Project stored(String name, Path target) throws IOException, InterruptedException {
        Path project = Tar.extract(directory.resolve("stored.tar.gz"), name, target);
        // These projects were written in real time. The clock starts after the lease of a held lock has expired.
        return new Project(
                project, Files.getLastModifiedTime(project).toInstant().plusSeconds(3600));
    }

    /** Extracts one project of {@code fixtures.tar.gz} into {@code target}. The clock starts where the recorder's did. */
    Project fixture(String name, Path target) throws IOException, InterruptedException {
        return new Project(Tar.extract(directory.resolve("fixtures.tar.gz"), name, target));
    }

    @Override
    public String toString() {
        return String.valueOf(directory.getFileName());
    }
}
