package io.skep.plans.files;

import io.skep.plans.core.config.files.TopologyFiles;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.format.HclFormatter;
import io.skep.plans.local.LocalDirectory;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.UserFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Finds, reads and formats the files that {@code skep fmt} operates on. */
public final class FormatTargets {
    public static final String VARIABLES_EXTENSION = ".skepvars";
    private static final String TOPOLOGY_EXTENSION = ".hcl";

    /**
     * The result of formatting one file.
     *
     * @param original the file's original content, including any byte order mark
     * @param formatted the formatted content, or empty if the file has errors
     */
    public record FormattedFile(
            SourceFile source, String original, Optional<String> formatted, List<Diagnostic> problems) {}

    private FormatTargets() {}

    /**
     * Returns the given files and the files in the given directories, sorted by name. Without targets, returns the
     * files in the working directory.
     *
     * @param isInModule whether the topology reads a {@code .tf} file; any other in a directory belongs to Terraform
     */
    public static SortedSet<Path> find(
            Path directory, Collection<String> targets, boolean recursive, Predicate<Path> isInModule) {
        SortedSet<Path> found = new TreeSet<>();
        Collection<String> effectiveTargets = targets.isEmpty() ? List.of("") : targets;
        for (String target : effectiveTargets) {
            Path path = directory.resolve(target).normalize();
            if (Files.isDirectory(path)) {
                collect(path, recursive, isInModule, found);
            } else if (!Files.exists(path)) {
                throw new UserError("No file or directory exists at " + path + ".");
            } else if (isFormattable(path) || isTerraform(path)) {
                found.add(path);
            } else {
                throw new UserError("Cannot format " + path + ": only *.hcl, *.tf and *.skepvars files are supported.");
            }
        }
        return found;
    }

    private static void collect(Path directory, boolean recursive, Predicate<Path> isInModule, SortedSet<Path> found) {
        for (Path entry : LocalDirectory.list(directory)) {
            boolean isDirectory = Files.isDirectory(entry);
            if (isDirectory
                    && recursive
                    && !entry.getFileName().toString().startsWith(".")
                    && !Files.isSymbolicLink(entry)) {
                collect(entry, true, isInModule, found);
            } else if (!isDirectory
                    && (isFormattable(entry) || (isTerraform(entry) && isInModule.test(entry)))
                    && !TopologyFiles.isMetadata(entry)) {
                found.add(entry);
            }
        }
    }

    private static boolean isTerraform(Path file) {
        return file.toString().endsWith(".tf");
    }

    private static boolean isFormattable(Path file) {
        return file.toString().endsWith(TOPOLOGY_EXTENSION) || file.toString().endsWith(VARIABLES_EXTENSION);
    }

    public static FormattedFile format(Path file, String name) {
        try {
            return format(name, UserFiles.readBytes(file));
        } catch (IOException e) {
            throw new UserError("Cannot read " + name + ": " + UserFiles.reason(e) + ".", e);
        }
    }

    /** Formats a file that has already been read. */
    public static FormattedFile format(SourceFile source) {
        return format(source, source.text());
    }

    private static FormattedFile format(String name, byte[] content) throws IOException {
        String text = decode(name, content);
        return format(new SourceFile(name, text), UserFiles.hasByteOrderMark(content) ? "\uFEFF" + text : text);
    }

    private static FormattedFile format(SourceFile source, String original) {
        boolean isJson = source.name().endsWith(VARIABLES_EXTENSION)
                && source.text().stripLeading().startsWith("{");
        Diagnostics problems = new Diagnostics();
        Optional<String> formatted = isJson ? Optional.of(original) : HclFormatter.format(source, problems);
        return new FormattedFile(source, original, formatted, problems.list());
    }

    public static SourceFile read(InputStream input) {
        try {
            return new SourceFile("<stdin>", decode("<stdin>", UserFiles.readBytes(input)));
        } catch (IOException e) {
            throw new UserError("Cannot read standard input: " + UserFiles.reason(e) + ".", e);
        }
    }

    private static String decode(String name, byte[] content) {
        try {
            return UserFiles.decode(content);
        } catch (CharacterCodingException _) {
            throw new UserError(name + " is not valid UTF-8 text and was not changed.");
        }
    }
}
