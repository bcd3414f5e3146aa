package io.skep.plans.core.config.scope;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.eval.EvaluationFailure;
import io.skep.plans.hcl.eval.Evaluator;
import io.skep.plans.hcl.eval.ExpressionPrinter;
import io.skep.plans.hcl.eval.SensitiveValues;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.CloudId;
import io.skep.plans.text.Inspection;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The mutable state of one topology evaluation: the values being computed, their dependencies and the diagnostics. */
public final class EvaluationState {

    private final Evaluator evaluator;
    private final Diagnostics diagnostics;
    private final Set<Diagnostic> reported = new HashSet<>();
    private final List<Lazy<?>> inProgress = new ArrayList<>();
    private final Deque<SortedSet<Address>> dependencyStack = new ArrayDeque<>();

    private final PlannedValues planned;
    private final SortedSet<Address> unresolved = new TreeSet<>();
    private long instances;

    public EvaluationState(Evaluator evaluator, Diagnostics diagnostics) {
        this(evaluator, diagnostics, new PlannedValues(Optional.empty()));
    }

    public EvaluationState(Evaluator evaluator, Diagnostics diagnostics, PlannedValues planned) {
        this.planned = planned;
        this.evaluator = evaluator;
        this.diagnostics = diagnostics;
    }

    /** Returns a separate evaluation whose errors are not reported. */
    public EvaluationState quiet() {
        return new EvaluationState(evaluator, new Diagnostics());
    }

    /**
     * Returns a value with all that the plan knows of it, for a use that cannot wait for the planner.
     *
     * @throws Unresolved if there is no plan to ask yet
     * @throws EvaluationFailure if the value's expression fails with what is known
     */
    public Value planned(Value value, SourceRange range) {
        Value known = plannedSoFar(value, range);
        if (Inspection.hasUnknowns() && OpaqueValues.isUnknown(value) && !refersToResource(value)) {
            // A run will know the value, so there is nothing to report.
            throw new Unresolved();
        }
        if (!planned.areAvailable() && refersToResource(value)) {
            throw new Unresolved();
        }
        return known;
    }

    /** Like {@link #planned}, but falls back to what the state gives for a value that the plan does not wholly know. */
    public Value plannedOrStored(Value value, SourceRange range) {
        Value known = planned(value, range);
        return refersToResource(known)
                ? planned.stored(value)
                        .filter(stored -> !refersToResource(stored))
                        .orElse(known)
                : known;
    }

    /** Like {@link #planned}, for a use that can do without. */
    public Value plannedSoFar(Value value, SourceRange range) {
        if (!refersToResource(value)) {
            return value;
        }
        PlannedValues.Answer answer = planned.ask(value);
        answer.error().ifPresent(message -> {
            throw new EvaluationFailure(List.of(Diagnostic.error("Invalid value", message, range)));
        });
        return answer.value();
    }

    private static boolean refersToResource(Value value) {
        return !OpaqueValues.origins(List.of(value)).isEmpty();
    }

    /** Like {@link #evaluate}, for an expression that must be known as a whole. It is unknown only if it stays so until apply. */
    public Optional<Value> evaluateKnown(Expression expression, Scope scope) {
        return evaluateKnown(expression, scope, Value.Later.class::isInstance);
    }

    /** Like {@link #evaluate}, but asks the plan for a value that is too little known. */
    public Optional<Value> evaluateKnown(Expression expression, Scope scope, Predicate<Value> isTooUnknown) {
        try {
            return evaluate(expression, scope)
                    .map(value -> isTooUnknown.test(value) ? planned(value, expression.range()) : value);
        } catch (EvaluationFailure failure) {
            failure.diagnostics().forEach(this::report);
            return Optional.empty();
        }
    }

    /** Evaluates one part of a topology. If that is {@link Unresolved}, records it and returns empty. */
    public <T> Optional<T> attempt(Address part, Supplier<Optional<T>> evaluation) {
        try {
            return evaluation.get();
        } catch (Unresolved _) {
            unresolved.add(part);
            return Optional.empty();
        }
    }

    public void attemptAction(Address part, Runnable action) {
        attempt(part, () -> {
            action.run();
            return Optional.empty();
        });
    }

    /** Returns the parts that are left out so far. Callers may add to it. */
    public SortedSet<Address> unresolved() {
        return unresolved;
    }

    public SensitiveValues sensitiveValues() {
        return evaluator.sensitiveValues();
    }

    public Diagnostics diagnostics() {
        return diagnostics;
    }

    /** Evaluates an expression. Reports errors and returns empty if evaluation fails. */
    public Optional<Value> evaluate(Expression expression, Scope scope) {
        try {
            return Optional.of(evaluator.evaluateOrThrow(expression, scope));
        } catch (EvaluationFailure failure) {
            failure.diagnostics().forEach(diagnostic -> report(explainCloudId(diagnostic, expression)));
            return Optional.empty();
        }
    }

    /** The evaluator knows only that an object lacks an attribute, and not that hosts differ by their driver. */
    private static Diagnostic explainCloudId(Diagnostic error, Expression expression) {
        boolean lacksCloudId = CloudId.outputs().stream()
                        .map(EvaluationFailure.MissingAttribute::new)
                        .anyMatch(error.extras()::contains)
                && ExpressionPrinter.print(expression).matches("(?s).*\\b(host|each)\\..*");
        return lacksCloudId
                ? error.withHint(
                        "A host has this output only if its driver and settings provide it. Every host has id, address and private_address.")
                : error;
    }

    /**
     * Evaluates an expression without reporting errors. Returns empty if evaluation fails, which the caller must
     * report.
     */
    public Optional<Value> evaluateQuietly(Expression expression, Scope scope) {
        try {
            return evaluator.evaluate(expression, scope, new Diagnostics());
        } catch (Unresolved _) {
            return Optional.empty();
        }
    }

    /** Reports a diagnostic once, even if every instance of a block produces it. */
    public void report(Diagnostic diagnostic) {
        Diagnostic withoutValues = diagnostic.withValues(List.of());
        if (reported.add(withoutValues)) {
            diagnostics.add(diagnostic);
        }
    }

    public void addDependency(Address address) {
        if (!dependencyStack.isEmpty()) {
            dependencyStack.peek().add(address);
        }
    }

    /**
     * Reports that a value was requested during its own computation, and returns the failure for the caller to throw.
     */
    EvaluationFailure reportCycle(Lazy<?> lazy) {
        List<Lazy<?>> cycle = inProgress.subList(inProgress.indexOf(lazy), inProgress.size());
        String chain = cycle.stream()
                .map(member -> member.title() + " (" + member.range() + ") -> ")
                .collect(Collectors.joining());
        report(Diagnostic.error(
                "Circular reference",
                "These values depend on each other in a cycle: " + chain + lazy.title() + ".",
                lazy.range()));
        return EvaluationFailure.alreadyReported();
    }

    /** Marks the start of a computation and starts recording its dependencies. */
    void begin(Lazy<?> lazy) {
        inProgress.add(lazy);
        dependencyStack.push(new TreeSet<>());
    }

    /** Ends the most recently started computation and returns its dependencies. The caller must not modify the set. */
    SortedSet<Address> end() {
        inProgress.removeLast();
        SortedSet<Address> dependencies = dependencyStack.pop();
        return dependencies.isEmpty() ? Collections.emptySortedSet() : dependencies;
    }

    /** Counts instances that are about to be evaluated, and returns how many the whole topology has so far. */
    public long addInstances(long count) {
        instances += count;
        return instances;
    }

    /**
     * Reads a boolean attribute that may not contain references, such as {@code sensitive}. Reports any other value.
     *
     * @param defaultValue the value to use if the attribute is absent or invalid
     */
    public boolean constantFlag(Block block, String name, boolean defaultValue) {
        Optional<AttributeSyntax> attribute = block.body().attribute(name);
        if (attribute.isEmpty()) {
            return defaultValue;
        }
        Optional<Value> value = evaluate(attribute.get().expression(), Scope.EMPTY);
        Optional<Boolean> flag = value.flatMap(Conversions::toBool).map(Value.Bool::truth);
        if (value.isPresent() && flag.isEmpty()) {
            report(Diagnostic.error(
                    "Invalid attribute",
                    "\"" + name + "\" must be true or false.",
                    attribute.get().expression().range()));
        }
        return flag.orElse(defaultValue);
    }
}
