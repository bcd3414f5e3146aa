package io.skep.plans.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A folder of this machine, for whoever has to remove it with all that is in it. */
public final class LocalDirectory {

    private LocalDirectory() {}

    /**
     * Removes a file, or a folder with all that is in it; nothing is done where there is none. Links are removed and not followed. What goes by itself
     * meanwhile, as the files of a process that just ended do, is no failure.
     */
    public static void remove(Path path) throws IOException {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            for (Path each : inner(path)) {
                remove(each);
            }
        }
        Files.deleteIfExists(path);
    }

    private static List<Path> inner(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.toList();
        }
    }
}
