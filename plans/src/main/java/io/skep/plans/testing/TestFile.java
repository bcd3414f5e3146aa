package io.skep.plans.testing;

import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Document;
import java.util.List;

/**
 * A parsed test file.
 *
 * @param document the parsed source, named by its path relative to the topology directory
 * @param variables the variable values that apply to every run
 * @param overrides the values of mocked providers that apply to every run
 * @param runs the runs, in execution order
 */
public record TestFile(
        Document document, List<AttributeSyntax> variables, List<ValueOverride> overrides, List<TestRun> runs) {

    public TestFile {
        variables = List.copyOf(variables);
        overrides = List.copyOf(overrides);
        runs = List.copyOf(runs);
    }

    /** Returns the path relative to the topology directory, such as {@code tests/repair.skeptest.hcl}. */
    public String name() {
        return document.source().name();
    }
}
