package io.skep.cli.init;

import io.skep.plans.failure.UserError;
import io.skep.plans.text.UserFiles;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds, names and reads the files of an inventory, relative to the working directory. */
record InventoryFiles(Path directory) {

    InventoryFiles {
        directory = directory.toAbsolutePath().normalize();
    }

    Path resolve(String written) {
        return directory.resolve(written).normalize();
    }

    /** Returns the file's name for use in messages. */
    String name(Path file) {
        return (file.startsWith(directory) ? directory.relativize(file) : file).toString();
    }

    String text(Path file) {
        try {
            return UserFiles.text(file);
        } catch (NoSuchFileException missing) {
            throw new UserError("Cannot read " + name(file) + ": it does not exist.", missing);
        } catch (CharacterCodingException binary) {
            throw new UserError("Cannot read " + name(file) + ": it is not UTF-8 or UTF-16 text.", binary);
        } catch (IOException failed) {
            throw new UserError("Cannot read " + name(file) + ": " + failed.getMessage(), failed);
        }
    }

    /**
     * Returns the files in a directory and its subdirectories, sorted. Only entries whose names pass the filter are
     * visited.
     */
    List<Path> below(Path start, Predicate<String> filter) {
        List<Path> found = new ArrayList<>();
        collect(start, filter, new HashSet<>(), found);
        return found;
    }

    private void collect(Path parent, Predicate<String> filter, Set<Path> visited, List<Path> found) {
        try (Stream<Path> entries = Files.list(parent)) {
            if (!visited.add(parent.toRealPath())) {
                return;
            }
            for (Path entry : entries.filter(each -> filter.test(String.valueOf(each.getFileName())))
                    .sorted()
                    .toList()) {
                if (Files.isDirectory(entry)) {
                    collect(entry, filter, visited, found);
                } else if (Files.isRegularFile(entry)) {
                    found.add(entry);
                }
            }
        } catch (IOException failed) {
            throw new UserError("Cannot list the directory " + name(parent) + ": " + failed.getMessage(), failed);
        }
    }
}
