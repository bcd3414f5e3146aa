package io.skep.plans.testing;

import io.skep.plans.core.config.Topology;
import io.skep.plans.core.config.eval.expression.Policy;
import io.skep.plans.core.config.files.TopologyFiles;
import io.skep.plans.core.config.load.TopologyReader;
import io.skep.plans.core.config.scope.AllowedNames;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.data.BlockShape;
import io.skep.plans.hcl.data.BlockShapes;
import io.skep.plans.hcl.data.DocumentReader;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.hcl.syntax.Document;
import io.skep.plans.hcl.syntax.Documents;
import io.skep.plans.text.Inspection;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.UserFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The test files of a topology: the {@code *.skeptest.hcl}, {@code .json} and {@code .yaml} files in its directory and
 * in its test directory.
 *
 * @param files the parsed files, sorted by name
 * @param problems the errors found while parsing them
 */
public record TestFiles(List<TestFile> files, Diagnostics problems) {

    /** The default test directory. */
    public static final String DEFAULT_DIRECTORY = "tests";

    private static final Pattern FILE_NAME = Pattern.compile(".*\\.skeptest\\.(hcl|json|ya?ml)");

    public TestFiles {
        files = List.copyOf(files);
    }

    /**
     * Finds and parses the test files.
     *
     * @param directory the topology directory
     * @param testDirectory the test directory, relative to the topology directory; it need not exist
     * @param filters the files to read, relative to the topology directory; if empty, all files are read
     */
    public static TestFiles read(Path directory, Path testDirectory, Collection<String> filters) {
        Diagnostics problems = new Diagnostics();
        TestFileReader reader = new TestFileReader(problems);
        List<TestFile> files = new ArrayList<>();
        select(findFiles(directory, testDirectory), filters)
                .forEach((name, file) ->
                        reader.read(new SourceFile(name, readText(file, name))).ifPresent(files::add));
        return new TestFiles(files, problems);
    }

    /**
     * Returns the syntax errors in the test files. If the topology could be loaded, also returns an
     * error for each name that a test uses and the topology does not declare.
     */
    public List<Diagnostic> allProblems(
            Optional<Topology> loadedTopology, TopologyReader reader, List<Policy> policies) {
        List<Diagnostic> all = new ArrayList<>(problems.list());
        loadedTopology.ifPresent(topology -> {
            TestReferenceValidator validator = new TestReferenceValidator(topology, reader, policies);
            files.forEach(file -> all.addAll(validator.validate(file)));
        });
        return all;
    }

    /** Returns the sources, for showing the lines that diagnostics refer to. */
    public Sources sources() {
        return new Documents(files.stream().map(TestFile::document).toList());
    }

    private static SortedMap<String, Path> findFiles(Path directory, Path testDirectory) {
        TreeMap<String, Path> found = new TreeMap<>();
        for (Path searchDirectory :
                List.of(directory, directory.resolve(testDirectory).normalize())) {
            for (Path file : list(searchDirectory)) {
                if (FILE_NAME.matcher(file.toString()).matches() && !TopologyFiles.isMetadata(file)) {

                    found.put(directory.relativize(file).toString(), file);
                }
            }
        }
        return found;
    }

    private static List<Path> list(Path directory) {
        try {
            return Inspection.isDirectory(directory) ? Inspection.filesIn(directory) : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the directory " + directory, e);
        }
    }

    private static SortedMap<String, Path> select(SortedMap<String, Path> found, Collection<String> filters) {
        if (filters.isEmpty()) {
            return found;
        }
        TreeMap<String, Path> selected = new TreeMap<>();
        for (String requestedName : filters) {
            String name = Path.of(requestedName).normalize().toString();
            Path file = found.get(name);
            if (file == null) {
                throw new UserError("Test file " + requestedName + " was not found. "
                        + (found.isEmpty()
                                ? "This topology has no test files."
                                : "Available test files: " + String.join(", ", found.keySet()) + "."));
            }
            selected.put(name, file);
        }
        return selected;
    }

    private static String readText(Path file, String name) {
        try {
            return UserFiles.readText(file);
        } catch (UserFiles.InvalidEncodingException e) {
            throw new UserError("File " + name + " is not valid UTF-8: " + e.getMessage() + ".", e);
        } catch (IOException e) {
            throw new UserError("Cannot read " + name + ": " + UserFiles.reason(e) + ".", e);
        }
    }

    /** Parses the structure of test files. Expressions are not evaluated until the tests run. */
    public static final class TestFileReader {

        private static final BlockShape UNLABELED = BlockShape.labels(0);
        private static final BlockShapes SHAPES = BlockShapes.of(Map.of(
                "variables",
                UNLABELED,
                ValueOverride.RESOURCE,
                UNLABELED,
                ValueOverride.DATA,
                UNLABELED,
                "run",
                BlockShape.of(
                        1,
                        BlockShapes.of(Map.of(
                                "variables",
                                UNLABELED,
                                "plan_options",
                                UNLABELED,
                                "world",
                                UNLABELED,
                                ValueOverride.RESOURCE,
                                UNLABELED,
                                ValueOverride.DATA,
                                UNLABELED,
                                "assert",
                                UNLABELED)))));

        private final Diagnostics problems;

        /** Creates a reader that adds all errors to {@code problems}. */
        public TestFileReader(Diagnostics problems) {
            this.problems = problems;
        }

        /** Parses as much of a file as its errors allow. Returns empty if none of it could be parsed. */
        public Optional<TestFile> read(SourceFile source) {
            return new DocumentReader(SHAPES, problems).read(source).map(this::toTestFile);
        }

        private TestFile toTestFile(Document document) {
            Body body = document.body();
            AllowedNames.check(
                    "A test file",
                    body,
                    Set.of(),
                    Set.of("variables", "run", ValueOverride.RESOURCE, ValueOverride.DATA),
                    problems::add);
            List<Block> runs =
                    body.blocks("run").stream().filter(this::checkHasName).toList();
            rejectDuplicateNames(runs);
            return new TestFile(
                    document,
                    readVariables(body),
                    ValueOverride.readAll(body, problems),
                    runs.stream()
                            .map(block -> new RunBlockReader(problems, block).read())
                            .toList());
        }

        /** Returns the attributes of the body's single {@code variables} block. */
        private List<AttributeSyntax> readVariables(Body body) {
            return RunBlockReader.singleBlock(body, "variables", problems)
                    .map(block -> RunBlockReader.attributesOf(block, problems))
                    .orElse(List.of());
        }

        private boolean checkHasName(Block run) {
            if (run.labels().size() == 1) {
                return true;
            }
            problems.error(
                    "Missing run name",
                    "A run block requires exactly one label, for example: run \"creates_hosts\" { ... }.",
                    run.header());
            return false;
        }

        private void rejectDuplicateNames(List<Block> runs) {
            Map<String, Block> byName = new HashMap<>();
            for (Block run : runs) {
                Block previous = byName.putIfAbsent(run.labels().getFirst().text(), run);
                if (previous != null) {
                    problems.add(Diagnostic.error(
                            "Duplicate run name",
                            run.title() + " is already declared at " + previous.header() + ".",
                            run.header()));
                }
            }
        }
    }
}
