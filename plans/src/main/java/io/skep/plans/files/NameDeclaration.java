package io.skep.plans.files;

import io.skep.plans.core.format.SourceFileWriter;
import io.skep.plans.failure.UserError;
import io.skep.plans.text.UserFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Adds a {@code name} attribute to the {@code skep} block of a topology that does not declare a name. */
public final class NameDeclaration {

    /**
     * Matches the opening line of a multi-line {@code skep} block. The block to edit contains a {@code state} block, so
     * it cannot be on one line.
     */
    private static final Pattern HEADER = Pattern.compile("(?m)^[ \\t]*skep[ \\t]*\\{[ \\t]*(?:(?:#|//).*)?(\\R)");

    private NameDeclaration() {}

    /**
     * Adds the name and returns the relative path of the edited file.
     *
     * @throws UserError unless exactly one line looks like the block's opening line; the user must then add the name by
     *     hand
     */
    public static String add(Path directory, String name) {
        SortedMap<Path, String> texts = hclFiles(directory);
        texts.values().removeIf(text -> !HEADER.matcher(text).find());
        if (texts.size() != 1
                || HEADER.matcher(texts.firstEntry().getValue()).results().count() != 1) {
            throw new UserError(
                    "The state is stored under the name of this directory. To make every checkout find it, set name to \""
                            + name + "\" in the topology's skep block. skep cannot edit that file for you.");
        }
        String updated = HEADER.matcher(texts.firstEntry().getValue()).replaceFirst("$0  name = \"" + name + "\"$1");
        SourceFileWriter.write(texts.firstKey(), updated);
        return directory.relativize(texts.firstKey()).toString();
    }

    private static SortedMap<Path, String> hclFiles(Path directory) {
        SortedMap<Path, String> texts = new TreeMap<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String name = directory.relativize(file).toString();
                if (name.endsWith(".hcl") && !name.startsWith(".") && !name.endsWith(".skeptest.hcl")) {
                    texts.put(file, UserFiles.readText(file));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the topology in " + directory, e);
        }
        return texts;
    }
}
