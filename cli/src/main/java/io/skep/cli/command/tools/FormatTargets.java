package io.skep.cli.command.tools;

import io.skep.plans.core.config.files.DirectoryFiles;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.format.HclFormatter;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.UserFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds, reads and formats the files that {@code skep fmt} operates on. */
public final class FormatTargets {
    public static final String VARIABLES = ".skepvars";
    private static final String TOPOLOGY = ".hcl";

    /**
     * The result of formatting one file.
     *
     * @param written the file's original content, including any byte order mark
     * @param formatted the formatted content, or empty if the file has errors
     */
    public record Outcome(SourceFile source, String written, Optional<String> formatted, List<Diagnostic> problems) {}

    private FormatTargets() {}

    /**
     * Returns the given files and the files in the given directories, sorted by name. Without targets, returns the
     * files in the working directory.
     */
    public static SortedSet<Path> below(Path folder, Collection<String> targets, boolean recursive) {
        SortedSet<Path> found = new TreeSet<>();
        Collection<String> wanted = targets.isEmpty() ? List.of("") : targets;
        for (String target : wanted) {
            Path path = folder.resolve(target).normalize();
            if (Files.isDirectory(path)) {
                inside(path, recursive, found);
            } else if (!Files.exists(path)) {
                throw new UserError("No file or directory exists at " + path + ".");
            } else if (isOurs(path)) {
                found.add(path);
            } else {
                throw new UserError("Cannot format " + path + ": only *.hcl and *.skepvars files are supported.");
            }
        }
        return found;
    }

    private static void inside(Path folder, boolean recursive, SortedSet<Path> found) {
        try (Stream<Path> entries = Files.list(folder)) {
            for (Path entry : entries.toList()) {
                boolean isFolder = Files.isDirectory(entry);
                if (isFolder
                        && recursive
                        && !entry.getFileName().toString().startsWith(".")
                        && !Files.isSymbolicLink(entry)) {
                    inside(entry, true, found);
                } else if (!isFolder && isOurs(entry) && !DirectoryFiles.isMetadata(entry)) {
                    found.add(entry);
                }
            }
        } catch (IOException failed) {
            throw new UncheckedIOException("Cannot read the directory " + folder, failed);
        }
    }

    private static boolean isOurs(Path file) {
        return file.toString().endsWith(TOPOLOGY) || file.toString().endsWith(VARIABLES);
    }

    public static Outcome format(Path file, String name) {
        try {
            return format(name, UserFiles.bytes(file));
        } catch (IOException failed) {
            throw new UserError("Cannot read " + name + ": " + UserFiles.reason(failed) + ".", failed);
        }
    }

    /** Formats a file that has already been read. */
    public static Outcome format(SourceFile source) {
        return format(source, source.text());
    }

    private static Outcome format(String name, byte[] content) {
        String text = text(name, content);
        return format(new SourceFile(name, text), UserFiles.hasByteOrderMark(content) ? "\uFEFF" + text : text);
    }

    private static Outcome format(SourceFile source, String written) {
        boolean isJson = source.name().endsWith(VARIABLES)
                && source.text().stripLeading().startsWith("{");
        Diagnostics problems = new Diagnostics();
        Optional<String> formatted = isJson ? Optional.of(written) : HclFormatter.format(source, problems);
        return new Outcome(source, written, formatted, problems.list());
    }

    public static SourceFile read(InputStream input) {
        try {
            return new SourceFile("<stdin>", text("<stdin>", UserFiles.bytes(input)));
        } catch (IOException failed) {
            throw new UserError("Cannot read standard input: " + UserFiles.reason(failed) + ".", failed);
        }
    }

    private static String text(String name, byte[] content) {
        try {
            return UserFiles.decode(content);
        } catch (CharacterCodingException _) {
            throw new UserError(name + " is not valid UTF-8 text and was not changed.");
        }
    }
}
