package io.skep.guards;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Lists the Java files of the repository. */
final class JavaSources {

    /** Directories that are skipped, because other processes create and delete files in them while tests run. */
    private static final Set<String> SKIPPED_DIRECTORIES = Set.of("target", ".git", ".skep");

    private JavaSources() {}

    static List<Path> all() throws IOException {
        Path home = Path.of(System.getProperty("skep.home"));
        List<Path> sources = new ArrayList<>();
        Files.walkFileTree(home, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                return !directory.equals(home)
                                && SKIPPED_DIRECTORIES.contains(
                                        directory.getFileName().toString())
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (file.toString().endsWith(".java")) {
                    sources.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return sources;
    }
}
