package io.skep.plans.core.config.files;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.UserFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds and reads the files of a topology, and keeps them so that diagnostics can quote their lines. */
public final class TopologyFiles {

    private static final List<String> WHOLE = List.of("topology.yaml", "topology.yml", "topology.json");
    private static final String TESTS = ".skeptest.hcl";

    private final List<SourceFile> read;
    private final Diagnostics diagnostics;

    public TopologyFiles(List<SourceFile> read, Diagnostics diagnostics) {
        this.read = read;
        this.diagnostics = diagnostics;
    }

    /**
     * Reads the given file, or the topology files of the given directory. Reports an error if there is no topology or
     * more than one.
     */
    public List<SourceFile> documents(Path fileOrFolder) {
        if (!Files.isDirectory(fileOrFolder)) {
            return text(fileOrFolder).stream().toList();
        }
        List<SourceFile> found = inFolder(fileOrFolder, "");
        if (found.isEmpty() && !diagnostics.hasErrors()) {
            diagnostics.add(Diagnostic.error(
                    "No topology",
                    "The directory " + fileOrFolder + " contains no *.hcl file, topology.yaml or topology.json."));
        }
        return found;
    }

    /** Reads the topology files of a directory. It is not an error if there are none. */
    public List<SourceFile> any(Path folder) {
        return Files.isDirectory(folder) ? inFolder(folder, "") : List.of();
    }

    /**
     * Reads the files of a module directory and prefixes their names with {@code path}. Returns an empty list if the
     * directory does not exist.
     */
    public List<SourceFile> module(Path folder, String path) {
        return Files.isDirectory(folder) ? inFolder(folder, path + "/") : List.of();
    }

    private List<SourceFile> inFolder(Path fileOrFolder, String prefix) {
        List<Path> all = list(fileOrFolder);
        List<Path> hcl = all.stream()
                .filter(file -> name(file).endsWith(".hcl") && !name(file).endsWith(TESTS))
                .toList();
        List<Path> whole =
                all.stream().filter(file -> WHOLE.contains(name(file))).toList();
        if (whole.size() > 1 || (!whole.isEmpty() && !hcl.isEmpty())) {
            diagnostics.add(Diagnostic.error(
                    "More than one topology",
                    "The directory " + fileOrFolder + " contains both " + name(whole.getFirst()) + " and " + name(hcl.isEmpty() ? whole.getLast() : hcl.getFirst()) + ". Specify which file to read."));
            return List.of();
        }
        return Stream.concat(hcl.stream(), whole.stream())
                .flatMap(file -> text(file, prefix + name(file)).stream())
                .toList();
    }

    /** Returns the automatically loaded variable files of a directory, from lowest to highest precedence. */
    List<Path> variableFiles(Path folder) {
        return DirectoryFiles.variableFiles(list(folder));
    }

    /** Reads a file. Reports an error and returns empty if it cannot be read. */
    private Optional<SourceFile> text(Path file) {
        return text(file, name(file));
    }

    /** Reads a variable file. It is not kept for diagnostics, because any of its lines may hold a sensitive value. */
    Optional<SourceFile> variables(Path file) {
        return decoded(file, name(file));
    }

    private Optional<SourceFile> text(Path file, String called) {
        Optional<SourceFile> source = decoded(file, called);
        source.ifPresent(read::add);
        return source;
    }

    private Optional<SourceFile> decoded(Path file, String called) {
        try {
            SourceFile source = new SourceFile(called, UserFiles.text(file));
            return Optional.of(source);
        } catch (NoSuchFileException missing) {
            diagnostics.add(Diagnostic.error("No such file", "The file or directory " + file + " does not exist."));
        } catch (UserFiles.NotText notText) {
            diagnostics.add(Diagnostic.error(
                    "Not UTF-8", "The file " + file + " is not UTF-8 text: " + notText.getMessage() + "."));
        } catch (IOException failure) {
            diagnostics.add(Diagnostic.error(
                    "File cannot be read", "Reading " + file + " failed: " + UserFiles.reason(failure) + "."));
        }
        return Optional.empty();
    }

    private List<Path> list(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> !DirectoryFiles.isMetadata(file))
                    .sorted()
                    .toList();
        } catch (IOException failure) {
            diagnostics.add(
                    Diagnostic.error("Directory cannot be read", "Reading " + folder + " failed: " + failure + "."));
            return List.of();
        }
    }

    private static String name(Path file) {
        return Optional.ofNullable(file.getFileName()).map(Path::toString).orElse("");
    }
}
