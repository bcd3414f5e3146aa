package io.skep.plans.core.model;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.effect.PlanEffects;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;

/**
 * Enforces one guarantee about the order of steps, such as keeping the quorum. The planner adds the edges that follow from
 * dependencies, and then applies the rules by their {@link Stage}. A rule may only add edges or reject the plan, and
 * must have no other side effects.
 */
public interface OrderRule {

    /**
     * When a rule runs. This enum is the only place that fixes the order of the rules: the planner sorts them by stage,
     * from top to bottom. The lists that register rules can be in any order, so a rule must not count on its position
     * within its stage.
     *
     * <p>The order matters because a rule can <em>prefer</em> an edge, which is dropped if it would close a cycle with
     * the edges that are already there. So an earlier stage wins over a later one.
     */
    enum Stage {
        /** Checks that need no order. They add no edges. */
        CHECKS,
        /** What a step needs in order to work at all, such as a free name or a running engine. */
        NEEDS,
        /** Which nodes may be out of service together. Only {@code OutageOrder} has this stage. */
        OUTAGES,
        /** Orders changes to the swarm's settings, objects and services relative to the nodes that join and leave. */
        SWARM,
        /** What services mount from their hosts. */
        MOUNTS,
        /** Hooks, firewalls and host settings, around each host's engine and node. */
        HOSTS,
        /** Orders the providers' resources among themselves, and the resources that skep needs to reach the hosts. */
        PROVIDERS,
        /** Places the remaining steps inside or outside the periods in which a node is out of service. */
        AROUND_OUTAGES,
        /** Checking and loading images before the services that use them change. */
        IMAGES,
        /** Puts the steps that destroy something for good last, unless an earlier stage needs them to run sooner. */
        LOSSES,
        /** Checks of the finished order. They add no edges. */
        FINISHED,
        /** The check of the rules' own work. It runs only if no rule has refused the plan. */
        VERIFICATION
    }

    /** Returns when this rule runs. */
    Stage stage();

    /**
     * The inputs of a survey, besides the refresh. A <em>survey</em> is an extra read of the infrastructure that a rule
     * needs for planning.
     *
     * @param desired returns the desired specs of a kind, with every value that is already known resolved
     * @param parallelism the maximum number of concurrent reads
     */
    record SurveyScope(Function<String, SortedMap<Address, Entries>> desired, int parallelism) {}

    /** The result of a {@link #survey} that has found work for a plan, which the refresh of one resource cannot see. */
    interface DifferenceSurvey {

        /** Returns the differences to add to those of a resource that exists. */
        List<Difference> differences(Address address);
    }

    /** Adds edges to the graph. Returns errors, which reject the plan, and warnings. */
    List<Diagnostic> apply(StepGraph graph, PlanContext context);

    /**
     * Returns the resources whose changes must wait for a silent host although they do not need the host itself, each with
     * the reason as a clause without a period. Called only if there are {@link PlanContext#awaitedHosts}, before any rule
     * has added an edge. The planner defers these changes and what needs them, plans the rest again, and asks again.
     */
    default Map<Address, String> defers(StepGraph graph, PlanContext context) {
        return Map.of();
    }

    /**
     * Returns the resources on silent hosts that the steps of other resources would update in passing, and now skip, each
     * with the reason. The plan lists them as deferred. Called once nothing more is deferred.
     */
    default Map<Address, String> skips(StepGraph graph, PlanContext context) {
        return Map.of();
    }

    /**
     * Called instead of {@link #apply} if planning failed before there were steps. Returns errors that explain the
     * likely cause, such as a missing SSH key behind an unreachable host.
     */
    default List<Diagnostic> explainFailure(PlanContext context) {
        return List.of();
    }

    /**
     * Reads what the rule needs to know besides the resources, such as objects that skep does not manage. Called at the
     * end of a plan's refresh, and must not change anything. {@link PlanContext#survey} returns the result. If the read
     * fails, the plan is made without it.
     */
    default Optional<Record> survey(ReadContext context, SurveyScope scope)
            throws RemoteException, InterruptedException {
        return Optional.empty();
    }

    /**
     * Reads what is too costly to read unless a plan has certain changes, such as the size of a volume that moves. If any rule
     * returns a result, the plan is made again, and {@link PlanContext#survey} has it.
     */
    default Optional<Record> surveyChanges(ReadContext context, SurveyScope scope, List<Change> changes)
            throws InterruptedException {
        return Optional.empty();
    }

    /**
     * Returns what the plan should record about its consequences beyond its changes, under keys that no other rule
     * uses. The entries are stored and shown, so they must not contain secrets.
     */
    default Entries forecast(PlanContext context) {
        return Entries.NONE;
    }

    /**
     * Reads what a finished plan will affect, such as the containers on a host whose engine restarts. Returns further
     * {@linkplain #forecast forecasts}. No step depends on these, so the plan is not made again.
     */
    default Entries surveyEffects(ReadContext context, SurveyScope scope, List<Change> changes, PlanEffects effects)
            throws InterruptedException {
        return Entries.NONE;
    }

    /**
     * Repeats the reads of {@link #surveyEffects} just before a plan is applied, because the hosts may have changed
     * since the plan was made. Returns each permanent loss that the plan would now cause but did not announce. Any such
     * loss makes the plan stale.
     */
    default List<String> unforeseenLosses(
            ReadContext context, int parallelism, List<Change> changes, PlanEffects effects, Entries forecasts)
            throws InterruptedException {
        return List.of();
    }
}
