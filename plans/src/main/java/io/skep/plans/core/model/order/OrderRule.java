package io.skep.plans.core.model.order;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.release.ReleaseRecord;
import io.skep.plans.resource.Address;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Enforces one guarantee about the order of steps, such as keeping the quorum. The planner adds the edges that follow from
 * dependencies, and then applies the rules by their {@link Stage}. A rule may only add edges or reject the plan, and
 * must have no other side effects. What it needs to know besides the resources, it gets from {@link PlanContext#survey}.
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
        /** What a step needs in order to work at all, such as a free name. Only a {@code NeedRule} has this stage. */
        NEEDS,
        /** What a step can do without, but what avoids enough harm to outrank the preferred order of the outages. */
        PRECAUTIONS,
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
     * Returns the resources that the plan leaves as they are, whatever differs, as after a rollback. Called once, before there are
     * steps, with a context that has every change.
     */
    default Set<Address> holds(PlanContext context) {
        return Set.of();
    }

    /** Returns the records of releases that the apply writes as it begins, by their stacks. Called once the steps are known. */
    default Map<String, ReleaseRecord> releases(PlanContext context) {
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
}
