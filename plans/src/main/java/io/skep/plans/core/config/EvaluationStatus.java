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
 * Says whether a topology is fully evaluated, and lets the planner evaluate it again once more values are known.
 *
 * <p>Most references to a resource stay a {@link Value.Later} in a spec, for the planner to resolve. Some expressions
 * need the value at once: {@code count = length(data.dns_a_record_set.web.addrs)} decides which resources exist. The
 * first evaluation has no values, and leaves that block out. Each later evaluation gets the values of the plan so far,
 * until they stop changing.
 *
 * @param unresolved the blocks and modules that are left out, because they or their dependencies could not be evaluated
 * @param diagnostics the errors and warnings that have not been shown yet. Another evaluation replaces them.
 * @param isCurrent implements {@link #holdsFor}
 * @param evaluator implements {@link #reevaluateWith}
 */
public record EvaluationStatus(
        SortedSet<Address> unresolved,
        List<Diagnostic> diagnostics,
        Predicate<UnaryOperator<Value>> isCurrent,
        Function<UnaryOperator<Value>, Topology> evaluator) {

    /** The status of a topology that needs no value of any resource. */
    public static final EvaluationStatus FINAL = new EvaluationStatus(new TreeSet<>(), List.of(), _ -> true, _ -> {
        throw new IllegalStateException("a final evaluation is always current");
    });

    /** Marks the error of a block that needs values which the listed resources get only at apply. */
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

    /** Returns whether the evaluation needed the value of any resource, so that a plan may change its result. */
    public boolean needsResourceValues() {
        return !isCurrent.equals(FINAL.isCurrent);
    }

    /** Returns whether evaluating with these values would give the same topology. */
    public boolean holdsFor(UnaryOperator<Value> values) {
        return isCurrent.test(values);
    }

    /** Evaluates the topology's files again, with these values of its resources. */
    public Topology reevaluateWith(UnaryOperator<Value> values) {
        return evaluator.apply(values);
    }

    public boolean isComplete() {
        return unresolved.isEmpty() && diagnostics.stream().noneMatch(Diagnostic::isError);
    }

    /** Returns a copy in which a block is incomplete, for the reason that the error gives. */
    public EvaluationStatus leavingOut(Address block, Diagnostic error) {
        SortedSet<Address> blocks = new TreeSet<>(unresolved);
        blocks.add(block);
        return new EvaluationStatus(
                blocks, Stream.concat(diagnostics.stream(), Stream.of(error)).toList(), isCurrent, evaluator);
    }

    public EvaluationStatus withDiagnostics(List<Diagnostic> others) {
        return new EvaluationStatus(unresolved, others, isCurrent, evaluator);
    }
}
