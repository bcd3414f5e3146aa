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
 * The test files of a topology: {@code *.skeptest.hcl}, {@code .json} or {@code .yaml} in its folder and in its folder of
 * tests.
 *
 * @param files in the order of their names
 * @param problems what is wrong with how they are written
 */
public record TestFiles(List<TestFile> files, Diagnostics problems) {

    /** The folder of tests where no other is named. */
    public static final String FOLDER = "tests";

    private static final Pattern NAME = Pattern.compile(".*\\.skeptest\\.(hcl|json|ya?ml)");

    public TestFiles {
        files = List.copyOf(files);
    }

    /**
     * Reads them.
     *
     * @param folder the topology's
     * @param tests the folder of tests, seen from there; it need not exist
     * @param wanted only these, seen from the topology's folder; all where none is named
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

    /** For showing the lines that problems are about. */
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
                    throw new UncheckedIOException("cannot read the folder " + each, failed);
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
                throw new UserError("There is no test file " + each + ". "
                        + (found.isEmpty()
                                ? "There is none at all."
                                : "There are: " + String.join(", ", found.keySet()) + "."));
            }
            chosen.put(name, file);
        }
        return chosen;
    }

    private static String text(Path file, String name) {
        try {
            return UserFiles.text(file);
        } catch (UserFiles.NotText notText) {
            throw new UserError("The file " + name + " is no UTF-8 text: " + notText.getMessage() + ".", notText);
        } catch (IOException failed) {
            throw new UserError("Cannot read " + name + ": " + UserFiles.reason(failed) + ".", failed);
        }
    }
}
