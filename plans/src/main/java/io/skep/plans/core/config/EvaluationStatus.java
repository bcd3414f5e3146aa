package io.skep.plans.core.config;

import io.skep.plans.failure.NextStep;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * How a topology depends on the values that a plan knows. A reference to a resource stays a {@link Value.Later} in a spec, for the
 * planner to resolve. Where evaluation needs the value itself, as {@code count} does, it asks. The first evaluation gets no answer,
 * and each later one gets those of the plan so far, until no answer changes.
 *
 * @param unresolved the blocks and modules that are left out, because they or their dependencies could not be evaluated
 * @param diagnostics the errors and warnings that have not been shown. They hold only if the answers are current.
 * @param isCurrent tells whether these values give the answers that the evaluation got
 * @param again evaluates the topology with these values
 */
public record EvaluationStatus(
        SortedSet<Address> unresolved,
        List<Diagnostic> diagnostics,
        Predicate<UnaryOperator<Value>> isCurrent,
        Function<UnaryOperator<Value>, Topology> again) {

    /** That of a topology which asked for nothing. */
    public static final EvaluationStatus FINAL = new EvaluationStatus(new TreeSet<>(), List.of(), _ -> true, _ -> {
        throw new IllegalStateException("a final evaluation is always current");
    });

    /** Marks the error of a block whose instances depend on what these resources get only at apply. */
    public record Awaits(List<String> resources) implements Diagnostic.Extra {
        /** Returns the mark for the resources on which the unknown parts of these values depend. */
        public static Awaits of(List<Value> values) {
            return new Awaits(OpaqueValues.origins(values).stream()
                    .map(Value.Origin::resource)
                    .distinct()
                    .toList());
        }

        /** Returns the resources that a diagnostic is marked with. */
        public static Stream<String> in(Diagnostic diagnostic) {
            return diagnostic.extras().stream()
                    .flatMap(extra -> extra instanceof Awaits awaits ? awaits.resources.stream() : Stream.empty());
        }

        /** Returns the advice of a warning. */
        public String hint() {
            return "To know the value first, apply with -target=" + String.join(" -target=", resources) + ".";
        }

        /** Returns the commands that make the values known, and then apply the rest. */
        public List<NextStep> nextSteps() {
            return List.of(
                    NextStep.skep(
                            "apply", resources.stream().map("-target="::concat).toList()),
                    NextStep.skep("apply"));
        }
    }

    /** Returns whether the evaluation depends on any value of a resource. */
    public boolean asked() {
        return !isCurrent.equals(FINAL.isCurrent);
    }

    public boolean isComplete() {
        return unresolved.isEmpty() && diagnostics.stream().noneMatch(Diagnostic::isError);
    }

    /** Returns a copy in which a block is incomplete, for the reason that the error gives. */
    public EvaluationStatus leavingOut(Address block, Diagnostic error) {
        SortedSet<Address> blocks = new TreeSet<>(unresolved);
        blocks.add(block);
        return new EvaluationStatus(
                blocks, Stream.concat(diagnostics.stream(), Stream.of(error)).toList(), isCurrent, again);
    }

    public EvaluationStatus withDiagnostics(List<Diagnostic> others) {
        return new EvaluationStatus(unresolved, others, isCurrent, again);
    }
}
