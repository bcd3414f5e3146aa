package io.skep.plans.core.config.scope;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.eval.EvaluationFailure;
import io.skep.plans.hcl.eval.Evaluator;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.resource.Address;
import io.skep.plans.text.eval.Scope;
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
import java.util.stream.Collectors;

/** One reading of a topology while it is under way: what is being computed, what it needs, what is wrong. */
public final class EvaluationState {

    private final Evaluator evaluator;
    private final Diagnostics diagnostics;
    private final Set<Diagnostic> told = new HashSet<>();
    private final List<Lazy<?>> running = new ArrayList<>();
    private final Deque<SortedSet<Address>> needs = new ArrayDeque<>();

    public EvaluationState(Evaluator evaluator, Diagnostics diagnostics) {
        this.evaluator = evaluator;
        this.diagnostics = diagnostics;
    }

    public Diagnostics diagnostics() {
        return diagnostics;
    }

    /** The value of an expression; empty where it has none, which is then reported. */
    public Optional<Value> value(Expression expression, Scope scope) {
        try {
            return Optional.of(evaluator.value(expression, scope));
        } catch (EvaluationFailure failure) {
            failure.diagnostics().forEach(this::report);
            return Optional.empty();
        }
    }

    /** The value of an expression; empty where it has none, which the caller must report. */
    public Optional<Value> quietValue(Expression expression, Scope scope) {
        return evaluator.evaluate(expression, scope, new Diagnostics());
    }

    /** Reports a problem once, even where every instance of a block has it. */
    public void report(Diagnostic diagnostic) {
        Diagnostic same = diagnostic.withValues(List.of());
        if (told.add(same)) {
            diagnostics.add(diagnostic);
        }
    }

    public void needs(Address address) {
        if (!needs.isEmpty()) {
            needs.peek().add(address);
        }
    }

    /** Reports that something is asked for while it is being computed; the result is to be thrown. */
    EvaluationFailure circular(Lazy<?> lazy) {
        List<Lazy<?>> circle = running.subList(running.indexOf(lazy), running.size());
        String way = circle.stream()
                .map(member -> member.title() + " (" + member.place() + ") -> ")
                .collect(Collectors.joining());
        report(Diagnostic.error(
                "Circular reference",
                "These need each other, so none of them can be computed: " + way + lazy.title() + ".",
                lazy.place()));
        return EvaluationFailure.reported();
    }

    /** Begins to compute something. */
    void begin(Lazy<?> lazy) {
        running.add(lazy);
        needs.push(new TreeSet<>());
    }

    /** Ends what was begun last and gives the resources it needed, to be read only. */
    SortedSet<Address> end() {
        running.removeLast();
        SortedSet<Address> needed = needs.pop();
        return needed.isEmpty() ? Collections.emptySortedSet() : needed;
    }
}
