package io.skep.plans.testing;

import io.skep.plans.core.config.scope.AllowedNames;
import io.skep.plans.hcl.data.BlockShape;
import io.skep.plans.hcl.data.BlockShapes;
import io.skep.plans.hcl.data.DocumentReader;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.hcl.syntax.Document;
import io.skep.plans.text.SourceFile;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Parses the structure of test files. Expressions are not evaluated until the tests run. */
public final class TestFileReader {

    private static final BlockShape UNLABELED = BlockShape.labels(0);
    private static final BlockShapes SHAPES = BlockShapes.of(Map.of(
            "variables",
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
        AllowedNames.check("A test file", body, Set.of(), Set.of("variables", "run"), problems::add);
        List<Block> runs =
                body.blocks("run").stream().filter(this::checkHasName).toList();
        rejectDuplicateNames(runs);
        return new TestFile(
                document,
                readVariables(body),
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
