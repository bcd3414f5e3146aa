package io.skep.cli.testrunner;

import io.skep.plans.core.config.VariableInput;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.eval.Evaluator;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.eval.function.Functions;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Evaluates the variable values that a test file sets. Values in a run override those at file level. */
public final class RunVariables {

    private final Evaluator evaluator;
    private final Diagnostics problems;

    /** @param folder the topology directory, for functions that read files */
    public RunVariables(Path folder, Diagnostics problems) {
        this.evaluator = new Evaluator(Functions.in(folder));
        this.problems = problems;
    }

    /**
     * Returns the values for a run, in order of increasing precedence.
     *
     * @param earlier the outputs of earlier runs, by run name
     */
    public List<VariableInput> of(TestFile file, TestRun run, Entries earlier) {
        List<VariableInput> given = new ArrayList<>();
        TreeMap<String, Value> known = new TreeMap<>();
        for (AttributeSyntax attribute : file.variables()) {
            value(attribute, Scope.EMPTY).ifPresent(value -> {
                known.put(attribute.name(), value);
                given.add(given(attribute, value));
            });
        }
        Scope scope = Scope.ofValues(Map.of("var", new Entries(known), "run", earlier));
        for (AttributeSyntax attribute : run.variables()) {
            value(attribute, scope).ifPresent(value -> given.add(given(attribute, value)));
        }
        return given;
    }

    private static VariableInput given(AttributeSyntax attribute, Value value) {
        return new VariableInput.Valued(attribute.name(), value, attribute.range());
    }

    private Optional<Value> value(AttributeSyntax attribute, Scope scope) {
        Optional<Value> value = evaluator.evaluate(attribute.expression(), scope, problems);
        if (value.filter(OpaqueValues::hasLater).isPresent()) {
            problems.add(Diagnostic.error(
                            "Value is not known yet",
                            "\"" + attribute.name() + "\" refers to an output that is known only after apply, " + "but the run that produces it only planned.",
                            attribute.expression().range())
                    .withHint("Set command = apply in that run."));
            return Optional.empty();
        }
        return value;
    }
}
