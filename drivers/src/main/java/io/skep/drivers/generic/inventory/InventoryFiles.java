package io.skep.drivers.generic.inventory;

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

    Path resolve(String path) {
        return directory.resolve(path).normalize();
    }

    /** Returns the file's name for use in messages. */
    String displayName(Path file) {
        return (file.startsWith(directory) ? directory.relativize(file) : file).toString();
    }

    String readText(Path file) {
        try {
            return UserFiles.readText(file);
        } catch (NoSuchFileException e) {
            throw new UserError("Cannot read " + displayName(file) + ": it does not exist.", e);
        } catch (CharacterCodingException e) {
            throw new UserError("Cannot read " + displayName(file) + ": it is not UTF-8 or UTF-16 text.", e);
        } catch (IOException e) {
            throw new UserError("Cannot read " + displayName(file) + ": " + UserFiles.reason(e), e);
        }
    }

    /**
     * Returns the files in a directory and its subdirectories, sorted. Only entries whose names pass the filter are
     * visited.
     */
    List<Path> listRecursively(Path start, Predicate<String> filter) {
        List<Path> found = new ArrayList<>();
        collect(start, filter, new HashSet<>(), found);
        return found;
    }

    private void collect(Path parent, Predicate<String> filter, Set<Path> visited, List<Path> found) {
        try (Stream<Path> entries = Files.list(parent)) {
            if (!visited.add(parent.toRealPath())) {
                return;
            }
            for (Path entry : entries.filter(child -> filter.test(String.valueOf(child.getFileName())))
                    .sorted()
                    .toList()) {
                if (Files.isDirectory(entry)) {
                    collect(entry, filter, visited, found);
                } else if (Files.isRegularFile(entry)) {
                    found.add(entry);
                }
            }
        } catch (IOException e) {
            throw new UserError("Cannot list the directory " + displayName(parent) + ": " + e.getMessage(), e);
        }
    }
}
