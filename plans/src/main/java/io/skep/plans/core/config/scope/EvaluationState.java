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
     * Resolves a value as far as the plan knows it. This is for expressions that need the value during evaluation, such
     * as {@code count}. The result may still be unknown.
     *
     * @throws Unresolved if the value refers to a resource and there is no plan to ask yet, or if it is unknown only
     *     because the language server is reading the topology
     * @throws EvaluationFailure if the value's expression fails with the planned values
     */
    public Value planned(Value value, SourceRange range) {
        Value known = plannedSoFar(value, range);
        if (Inspection.hasUnknowns() && OpaqueValues.isUnknown(value) && !refersToResource(value)) {
            // Only the language server lacks this value. A real run will know it, so there is no error to report.
            throw new Unresolved();
        }
        if (!planned.areAvailable() && refersToResource(value)) {
            throw new Unresolved();
        }
        return known;
    }

    /**
     * Like {@link #planned}, but if the plan leaves part of the value unknown and the state knows all of it, returns
     * the state's value.
     */
    public Value plannedOrStored(Value value, SourceRange range) {
        Value known = planned(value, range);
        return refersToResource(known)
                ? planned.stored(value)
                        .filter(stored -> !refersToResource(stored))
                        .orElse(known)
                : known;
    }

    /** Like {@link #planned}, but returns an unknown value instead of throwing {@link Unresolved}. */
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

    /**
     * Like {@link #evaluate}, but asks the plan if the result is unknown. The result stays unknown only if it cannot be
     * known before apply.
     */
    public Optional<Value> evaluateKnown(Expression expression, Scope scope) {
        return evaluateKnown(expression, scope, Value.Later.class::isInstance);
    }

    /** Like {@link #evaluate}, but passes the result through {@link #planned} if {@code isTooUnknown} accepts it. */
    public Optional<Value> evaluateKnown(Expression expression, Scope scope, Predicate<Value> isTooUnknown) {
        try {
            return evaluate(expression, scope)
                    .map(value -> isTooUnknown.test(value) ? planned(value, expression.range()) : value);
        } catch (EvaluationFailure failure) {
            failure.diagnostics().forEach(this::report);
            return Optional.empty();
        }
    }

    /**
     * Evaluates one part of a topology, such as a block. If the evaluation throws {@link Unresolved}, adds the part to
     * {@link #unresolved} and returns empty.
     */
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

    /** Returns the parts of the topology that could not be evaluated so far. Callers may add to the set. */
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

    /**
     * Adds a hint if an expression reads a cloud ID that a host does not have. The evaluator can only say that the
     * attribute is missing. The reason is that a host's outputs depend on its driver.
     */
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

    /** Reports that an attribute's value is invalid. */
    public void reportInvalid(AttributeSyntax attribute, String detail) {
        report(Diagnostic.error(
                "Invalid attribute", detail, attribute.expression().range()));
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
            reportInvalid(attribute.get(), "\"" + name + "\" must be true or false.");
        }
        return flag.orElse(defaultValue);
    }
}
