package io.skep.plans.testing;

import io.skep.plans.core.config.VariableInput;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.eval.Evaluator;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.resource.Address;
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
import java.util.function.Function;
import java.util.stream.Stream;

/** Evaluates the variable values that a test file sets. Values in a run override those at file level. */
public final class RunVariables {

    private final Evaluator evaluator;
    private final Diagnostics problems;

    /**
     * Creates an instance that adds evaluation errors to {@code problems}.
     *
     * @param directory the topology directory, for functions that read files
     */
    public RunVariables(Path directory, Diagnostics problems) {
        this.evaluator = new Evaluator(Functions.in(directory));
        this.problems = problems;
    }

    /**
     * Returns the values for a run, in order of increasing precedence.
     *
     * @param runOutputs the outputs of earlier runs, by run name
     */
    public List<VariableInput> resolve(TestFile file, TestRun run, Entries runOutputs) {
        List<VariableInput> inputs = new ArrayList<>();
        TreeMap<String, Value> fileValues = new TreeMap<>();
        for (AttributeSyntax attribute : file.variables()) {
            evaluate(attribute, Scope.EMPTY).ifPresent(value -> {
                fileValues.put(attribute.name(), value);
                inputs.add(toInput(attribute, value));
            });
        }
        Scope scope = Scope.ofValues(Map.of("var", new Entries(fileValues), "run", runOutputs));
        for (AttributeSyntax attribute : run.variables()) {
            evaluate(attribute, scope).ifPresent(value -> inputs.add(toInput(attribute, value)));
        }
        return inputs;
    }

    /** Returns the values that a run's overrides fix for each address. Later blocks take precedence, and a run's come last. */
    public Function<Address, Entries> overrides(TestFile file, TestRun run, Entries runOutputs) {
        Scope scope = Scope.ofValues(Map.of("run", runOutputs));
        List<Map.Entry<Address, Entries>> fixed = new ArrayList<>();
        Stream.concat(file.overrides().stream(), run.overrides().stream())
                .forEach(override -> evaluate(override.values(), scope).ifPresent(value -> {
                    if (value instanceof Entries values) {
                        fixed.add(Map.entry(override.target(), values));
                    } else {
                        problems.error(
                                "Invalid attribute",
                                "\"values\" must be an object, such as { id = \"one\" }.",
                                override.values().expression().range());
                    }
                }));
        return address -> fixed.stream()
                .filter(entry -> entry.getKey().includes(address))
                .map(Map.Entry::getValue)
                .reduce(Entries.NONE, Entries::overlaidWith);
    }

    private static VariableInput toInput(AttributeSyntax attribute, Value value) {
        return new VariableInput.Computed(attribute.name(), value, attribute.range());
    }

    private Optional<Value> evaluate(AttributeSyntax attribute, Scope scope) {
        Optional<Value> value = evaluator.evaluate(attribute.expression(), scope, problems);
        if (value.filter(OpaqueValues::containsUnknown).isPresent()) {
            problems.add(Diagnostic.error(
                            "Value is not known yet",
                            "\"" + attribute.name() + "\" refers to an output that is known only after apply, "
                                    + "but the run that produces it only planned.",
                            attribute.expression().range())
                    .withHint("Set command = apply in that run."));
            return Optional.empty();
        }
        return value;
    }
}
