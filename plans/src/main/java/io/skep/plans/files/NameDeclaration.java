package io.skep.plans.files;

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

/** Writes a name into the {@code skep} block of a topology that has none. */
public final class NameDeclaration {

    /** A block that contains a {@code state} block always spans several lines. */
    private static final Pattern HEADER = Pattern.compile("(?m)^[ \\t]*skep[ \\t]*\\{[ \\t]*(?:(?:#|//).*)?(\\R)");

    private NameDeclaration() {}

    /** Returns the name of the changed file. Unless exactly one line can be the block's header, the user is asked to add the name. */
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
