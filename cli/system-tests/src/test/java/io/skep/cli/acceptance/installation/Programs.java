package io.skep.cli.acceptance.installation;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;

/** A directory to use as the whole PATH, so that a test decides which programs the machine seems to have. */
record Programs(Path directory) {

    /** Links every program of this machine's PATH into a new directory, except those whose names match. */
    static Programs allExcept(String pattern, Path directory) throws IOException {
        Files.createDirectories(directory);
        for (String entry : System.getenv("PATH").split(File.pathSeparator, -1)) {
            if (!Files.isDirectory(Path.of(entry))) {
                continue;
            }
            try (Stream<Path> programs = Files.list(Path.of(entry).toAbsolutePath())) {
                for (Path program : programs.toList()) {
                    String name = program.getFileName().toString();
                    if (!name.matches(pattern) && !Files.exists(directory.resolve(name), LinkOption.NOFOLLOW_LINKS)) {
                        Files.createSymbolicLink(directory.resolve(name), program);
                    }
                }
            }
        }
        return new Programs(directory);
    }

    /** Adds a shell script, in place of any program of that name. */
    void script(String name, String body) throws IOException {
        Path file = directory.resolve(name);
        Files.deleteIfExists(file);
        Files.writeString(file, "#!/bin/sh\n" + body + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** Removes the links, about each of which JUnit would warn when it cleans up a temporary directory. */
    void remove() throws IOException {
        try (Stream<Path> programs = Files.list(directory)) {
            for (Path program : programs.toList()) {
                Files.delete(program);
            }
        }
    }

    String path() {
        return directory.toString();
    }
}
