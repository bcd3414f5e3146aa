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

/** Finds and reads the files of a topology, and remembers them so that messages can show their lines. */
public final class TopologyFiles {

    private static final List<String> WHOLE = List.of("topology.yaml", "topology.yml", "topology.json");
    private static final String TESTS = ".skeptest.hcl";

    private final List<SourceFile> read;
    private final Diagnostics diagnostics;

    public TopologyFiles(List<SourceFile> read, Diagnostics diagnostics) {
        this.read = read;
        this.diagnostics = diagnostics;
    }

    /** The documents: the file itself, or those of a folder. Nothing there, or too much, is reported. */
    public List<SourceFile> documents(Path fileOrFolder) {
        if (!Files.isDirectory(fileOrFolder)) {
            return text(fileOrFolder).stream().toList();
        }
        List<SourceFile> found = inFolder(fileOrFolder, "");
        if (found.isEmpty() && !diagnostics.hasErrors()) {
            diagnostics.add(Diagnostic.error(
                    "No topology",
                    "The folder " + fileOrFolder + " holds no *.hcl file and no topology.yaml or topology.json."));
        }
        return found;
    }

    /** The documents of a folder, of which there may be none. */
    public List<SourceFile> any(Path folder) {
        return Files.isDirectory(folder) ? inFolder(folder, "") : List.of();
    }

    /** The documents of a folder that holds a module, named with {@code path} before them; none where there is no such folder. */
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
                    "The folder " + fileOrFolder + " holds " + name(whole.getFirst()) + " and "
                            + name(hcl.isEmpty() ? whole.getLast() : hcl.getFirst()) + ". Name the file to read."));
            return List.of();
        }
        return Stream.concat(hcl.stream(), whole.stream())
                .flatMap(file -> text(file, prefix + name(file)).stream())
                .toList();
    }

    /** The files of variables of a folder, the one that counts most last. */
    List<Path> variableFiles(Path folder) {
        return DirectoryFiles.variableFiles(list(folder));
    }

    /** The text of a file; that it cannot be read is reported. */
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
            diagnostics.add(Diagnostic.error("No such file", "There is no file or folder " + file + "."));
        } catch (UserFiles.NotText notText) {
            diagnostics.add(Diagnostic.error(
                    "Not UTF-8", "The file " + file + " is no UTF-8 text: " + notText.getMessage() + "."));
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
                    Diagnostic.error("Folder cannot be read", "Reading " + folder + " failed: " + failure + "."));
            return List.of();
        }
    }

    private static String name(Path file) {
        return Optional.ofNullable(file.getFileName()).map(Path::toString).orElse("");
    }
}
