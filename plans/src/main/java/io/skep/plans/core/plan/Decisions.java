package io.skep.plans.core.plan;

import io.skep.plans.core.diff.PlanInputs;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Deciding.Decision;
import io.skep.plans.core.model.Deciding.Question;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The changes that Terraform providers have decided so far, as one pass of the planner sees them.
 *
 * <p>The planner does no I/O, so it cannot call a provider. When a pass reaches a provider's resource that has no
 * decision yet, it notes a question, and postpones everything that depends on that resource. {@link PlanRounds} gets
 * the answers, and starts the next pass. Not thread-safe.
 */
final class Decisions {
    private final Map<Address, Decision> known;
    private final Map<Address, Entries> specs;
    private final boolean collectsQuestions;
    private final List<Question> questions = new ArrayList<>();
    private final Set<Address> undecided = new HashSet<>();

    Decisions() {
        this(new HashMap<>(), new HashMap<>(), /* collectsQuestions= */ false);
    }

    private Decisions(Map<Address, Decision> known, Map<Address, Entries> specs, boolean collectsQuestions) {
        this.known = known;
        this.specs = specs;
        this.collectsQuestions = collectsQuestions;
    }

    /** Starts a pass that notes a question for each resource without a decision. */
    Decisions startCollectingPass() {
        return new Decisions(known, specs, /* collectsQuestions= */ true);
    }

    /**
     * Starts the pass that makes the plan. This pass notes no questions: a resource without a decision gets the change
     * that the caller of {@link #get} assumes. Validation relies on that, because it gets no decisions.
     */
    Decisions startFinalPass() {
        return new Decisions(known, specs, /* collectsQuestions= */ false);
    }

    void add(Decision decision) {
        known.put(decision.change().address(), decision);
    }

    /**
     * Returns the resolved spec on which a resource's decision is based. The first pass that reaches the resource calls
     * {@code resolver}, and later passes reuse the result.
     */
    Entries spec(Address address, Supplier<Entries> resolver) {
        return specs.computeIfAbsent(address, _ -> resolver.get());
    }

    List<Diagnostic> diagnostics(Address address) {
        return Optional.ofNullable(known.get(address))
                .map(Decision::diagnostics)
                .orElse(List.of());
    }

    /**
     * Returns whether a resource must wait for a later pass, because one of its dependencies is undecided. If so, also
     * marks the resource as undecided, so that its own dependents wait too.
     */
    boolean postpones(Resource resource) {
        boolean waits = !undecided.isEmpty() && resource.dependencies().stream().anyMatch(undecided::contains);
        if (waits) {
            undecided.add(resource.address());
        }
        return waits;
    }

    /** Marks a resource that failed to plan as undecided, so that this pass skips all its dependents. */
    void abandon(Address address) {
        undecided.add(address);
    }

    /** Returns the decision about a resource. Without one, notes the question and returns the assumed change. */
    Decision get(Change assumed, Supplier<Question> question) {
        Decision decision = known.get(assumed.address());
        if (decision == null && collectsQuestions) {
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
     * Returns whether a data source must wait for a change. As in Terraform, it does not wait for a resource that it reaches only
     * through a variable, a local value or an output.
     */
    static boolean mustReadLater(Address data, PlanInputs inputs, Map<Address, Change> changes) {
        return changingDependencies(data, inputs, changes)
                .anyMatch(inputs.directives().lifecycle(data)::awaits);
    }

    /**
     * Returns whether the refresh's result for a data source must be discarded. That requires a planned change to one
     * of its dependencies. The result is then outdated if the refresh got no values, or if the arguments of the data
     * source or of its provider now differ from the arguments that the refresh used.
     */
    static boolean isReadOutdated(
            Address data, PlanInputs inputs, Map<Address, Change> changes, Map<Address, Entries> specs) {
        if (changingDependencies(data, inputs, changes).findAny().isEmpty()) {
            return false;
        }
        if (!(inputs.observed(data) instanceof Observed.Present)) {
            return true;
        }

        DeferredValues atRefresh = DeferredValues.beforeChanges(inputs.resolver(), inputs::outputs);
        Stream<Address> providers = dependencies(data, inputs).filter(address -> address.is(Kinds.PROVIDER));
        return Stream.concat(Stream.of(data), providers)
                .flatMap(address -> inputs.desired(address).stream())
                .anyMatch(resource -> !atRefresh.resolveKnown(resource.spec()).equals(specs.get(resource.address())));
    }

    private static Stream<Address> changingDependencies(Address data, PlanInputs inputs, Map<Address, Change> changes) {
        return dependencies(data, inputs)
                .filter(address -> changes.containsKey(address) && !(changes.get(address) instanceof Change.NoOp));
    }

    private static Stream<Address> dependencies(Address data, PlanInputs inputs) {
        return inputs.desired(data).stream().flatMap(resource -> resource.dependencies().stream());
    }
}
