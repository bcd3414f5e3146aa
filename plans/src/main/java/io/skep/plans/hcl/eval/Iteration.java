package io.skep.plans.hcl.eval;

import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.LoopHeader;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Outline;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Value.Source;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.Value.Unique;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** One iteration of a loop: the current key and value. */
record Iteration(Value key, Value value) {

    /**
     * Returns the iterations over a known collection, which may be sensitive. Each value of a sensitive collection is
     * wrapped in its own secret.
     */
    static List<Iteration> over(Evaluator evaluator, Value collection, Expression expression, Scope scope) {
        if (collection instanceof Secret(Value inner, Source _)) {
            Source source = Captures.captureSource(evaluator, expression, scope);
            List<Iteration> iterations = overPlain(inner, expression, scope);
            List<Iteration> sensitiveIterations = new ArrayList<>();
            iterations.forEach(iteration ->
                    sensitiveIterations.add(iteration.toSensitive(inner, sensitiveIterations.size(), source)));
            return sensitiveIterations;
        }
        return overPlain(collection, expression, scope);
    }

    /** Returns the scope of the loop body. */
    Scope bodyScope(Scope outer, LoopHeader header) {
        TreeMap<String, Value> bindings = new TreeMap<>();
        if (header.keyVariable() != null) {
            bindings.put(header.keyVariable(), key);
        }
        bindings.put(header.valueVariable(), value);
        return outer.withValues(bindings);
    }

    /**
     * Returns this iteration with its value, and its key unless that is a list index, wrapped in secrets. The source
     * expression of each secret selects the element by position, so it reveals neither the key nor the value.
     */
    private Iteration toSensitive(Value collection, int index, Source source) {
        Entries captured = source.captured();
        String text = source.expression();
        String list = collection instanceof Items ? "(" + text + ")" : "values(" + text + ")";
        String elements = collection instanceof Unique ? "tolist(" + text + ")" : list;
        Source selection = new Source(elements + "[" + index + "]", captured);
        Value element = OpaqueValues.containsUnknown(value)
                ? new Value.Later(
                        selection,
                        OpaqueValues.origins(List.of(collection, captured)),
                        Outline.ofSensitive(value).asPlanned())
                : new Secret(OpaqueValues.reveal(value), selection);
        if (collection instanceof Entries) {
            return new Iteration(new Secret(key, new Source("keys(" + text + ")[" + index + "]", captured)), element);
        }
        return new Iteration(collection instanceof Items ? key : element, element);
    }

    private static List<Iteration> overPlain(Value collection, Expression expression, Scope scope) {
        List<Iteration> iterations = new ArrayList<>();
        switch (collection) {
            case Items(List<Value> items) ->
                items.forEach(item -> iterations.add(new Iteration(Values.number(iterations.size()), item)));
            case Unique(var members) ->
                members.forEach(member -> iterations.add(new Iteration(new Text(member), new Text(member))));
            case Entries(var entries) ->
                entries.forEach((key, value) -> iterations.add(new Iteration(new Text(key), value)));
            case Nothing _ ->
                throw EvaluationFailure.of(
                        "Iteration over null", "Cannot iterate over a null value.", expression, scope);
            case Text _, Value.Numeric _, Value.Bool _, Value.Later _, Secret _, Value.Masked _ ->
                throw EvaluationFailure.of(
                        "Iteration over a non-iterable value",
                        "Only lists, sets and objects can be iterated over, but this value is "
                                + ValuePrinter.describeType(collection) + ".",
                        expression,
                        scope);
        }
        return iterations;
    }
}
