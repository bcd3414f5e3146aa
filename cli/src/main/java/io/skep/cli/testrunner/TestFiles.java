package io.skep.cli.testrunner;

import io.skep.plans.core.config.Topology;
import io.skep.plans.core.config.eval.Policy;
import io.skep.plans.core.config.files.DirectoryFiles;
import io.skep.plans.core.config.load.TopologyReader;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.hcl.syntax.Documents;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.UserFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The test files of a topology: the {@code *.skeptest.hcl}, {@code .json} and {@code .yaml} files in its directory and
 * in its test directory.
 *
 * @param files the parsed files, sorted by name
 * @param problems the errors found while parsing them
 */
public record TestFiles(List<TestFile> files, Diagnostics problems) {

    /** The default test directory. */
    public static final String FOLDER = "tests";

    private static final Pattern NAME = Pattern.compile(".*\\.skeptest\\.(hcl|json|ya?ml)");

    public TestFiles {
        files = List.copyOf(files);
    }

    /**
     * Finds and parses the test files.
     *
     * @param folder the topology directory
     * @param tests the test directory, relative to the topology directory; it need not exist
     * @param wanted the files to read, relative to the topology directory; if empty, all files are read
     */
    public static TestFiles read(Path folder, Path tests, Collection<String> wanted) {
        Diagnostics problems = new Diagnostics();
        TestFileReader reader = new TestFileReader(problems);
        List<TestFile> files = new ArrayList<>();
        chosen(found(folder, tests), wanted)
                .forEach((name, file) ->
                        reader.read(new SourceFile(name, text(file, name))).ifPresent(files::add));
        return new TestFiles(files, problems);
    }

    /** Returns syntax errors and, if the topology could be read, the names that it does not declare. */
    public List<Diagnostic> allProblems(Optional<Topology> read, TopologyReader reader, List<Policy> policies) {
        List<Diagnostic> all = new ArrayList<>(problems.list());
        read.ifPresent(topology -> {
            TestReferenceValidator names = new TestReferenceValidator(topology, reader, policies);
            files.forEach(file -> all.addAll(names.wrongIn(file)));
        });
        return all;
    }

    /** Returns the sources, for showing the lines that diagnostics refer to. */
    public Sources sources() {
        return new Documents(files.stream().map(TestFile::document).toList());
    }

    private static SortedMap<String, Path> found(Path folder, Path tests) {
        TreeMap<String, Path> found = new TreeMap<>();
        for (Path each : List.of(folder, folder.resolve(tests).normalize())) {
            if (Files.isDirectory(each)) {
                try (Stream<Path> all = Files.list(each)) {
                    all.filter(file -> NAME.matcher(file.toString()).matches()
                                    && Files.isRegularFile(file)
                                    && !DirectoryFiles.isMetadata(file))
                            .forEach(file -> found.put(folder.relativize(file).toString(), file));
                } catch (IOException failed) {
                    throw new UncheckedIOException("Cannot read directory " + each, failed);
                }
            }
        }
        return found;
    }

    private static SortedMap<String, Path> chosen(SortedMap<String, Path> found, Collection<String> wanted) {
        if (wanted.isEmpty()) {
            return found;
        }
        TreeMap<String, Path> chosen = new TreeMap<>();
        for (String each : wanted) {
            String name = Path.of(each).normalize().toString();
            Path file = found.get(name);
            if (file == null) {
                throw new UserError("Test file " + each + " was not found. " + (found.isEmpty() ? "This topology has no test files." : "Available test files: " + String.join(", ", found.keySet()) + "."));
            }
            chosen.put(name, file);
        }
        return chosen;
    }

    private static String text(Path file, String name) {
        try {
            return UserFiles.text(file);
        } catch (UserFiles.NotText notText) {
            throw new UserError("File " + name + " is not valid UTF-8: " + notText.getMessage() + ".", notText);
        } catch (IOException failed) {
            throw new UserError("Cannot read " + name + ": " + UserFiles.reason(failed) + ".", failed);
        }
    }
}
