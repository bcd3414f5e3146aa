package io.skep.plans.core.plan;

import io.skep.plans.core.diff.PlanInputs;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Deciding.Decision;
import io.skep.plans.core.model.Deciding.Question;
import io.skep.plans.core.model.Lifecycle;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The decisions that one pass of the planner has, and the questions that it leaves open. Not thread-safe. */
final class Decisions {
    private final Map<Address, Decision> known;
    private final boolean asking;
    private final List<Question> questions = new ArrayList<>();
    private final Set<Address> undecided = new HashSet<>();

    /** Takes the decisions so far. Unless the pass is {@code asking}, nothing will answer, as in {@code skep validate}. */
    Decisions(Map<Address, Decision> known, boolean asking) {
        this.known = known;
        this.asking = asking;
    }

    /** Returns whether a resource must wait for a later pass, because a dependency of it is undecided. */
    boolean postpones(Resource resource) {
        boolean waits = !undecided.isEmpty() && resource.dependencies().stream().anyMatch(undecided::contains);
        if (waits) {
            undecided.add(resource.address());
        }
        return waits;
    }

    /** Returns the decision about a resource. Without one, notes the question and returns the assumed change. */
    Decision get(Change assumed, Supplier<Question> question) {
        Decision decision = known.get(assumed.address());
        if (decision == null && asking) {
            questions.add(question.get());
            undecided.add(assumed.address());
        }
        return decision == null ? Decision.of(assumed, List.of()) : decision;
    }

    List<Step> steps(Address address) {
        return Optional.ofNullable(known.get(address)).map(Decision::steps).orElse(List.of());
    }

    List<Question> questions() {
        return questions;
    }

    /**
     * Returns whether the changes so far outdate what the refresh read for a data source. As in Terraform, a change to a resource
     * that it reaches only through a variable, a local value or an output does not, unless it alters the arguments.
     */
    static boolean mustReadLater(
            Address data, PlanInputs inputs, Map<Address, Change> changes, Map<Address, Entries> specs) {
        List<Address> dependencies = inputs.desired(data).stream()
                .flatMap(resource -> resource.dependencies().stream())
                .toList();
        List<Address> changing = dependencies.stream()
                .filter(address -> changes.containsKey(address) && !(changes.get(address) instanceof Change.NoOp))
                .toList();
        if (changing.isEmpty()) {
            return false;
        }
        List<Lifecycle.Trigger> awaited = inputs.directives().lifecycle(data).triggers();
        DeferredValues refreshed = DeferredValues.beforeChanges(inputs.resolver(), inputs::outputs);
        return changing.stream()
                        .anyMatch(address ->
                                !Lifecycle.canAwait(address) || awaited.contains(new Lifecycle.Trigger(address, "")))
                || Stream.concat(Stream.of(data), dependencies.stream().filter(address -> address.is(Kinds.PROVIDER)))
                        .flatMap(address -> inputs.desired(address).stream())
                        .anyMatch(resource ->
                                !refreshed.resolveKnown(resource.spec()).equals(specs.get(resource.address())));
    }
}
