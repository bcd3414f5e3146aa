package io.skep.swarm.rules;

import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.manager.Autolock;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.node.membership.DemoteNode;
import io.skep.swarm.node.membership.UnlockNode;
import io.skep.swarm.node.model.EngineOutage;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * No manager of an autolocked swarm is restarted by a plan that does not unlock it afterwards, because it leaves the node out or could not look at it:
 * when the last one is locked nobody can tell the key.
 */
public final class RequireManagerUnlock implements OrderRule {

    @Override
    public String name() {
        return "ManagersAreUnlocked";
    }

    @Override
    public List<Diagnostic> order(StepGraph graph, PlanContext planned) {
        boolean named = planned.spec(Cluster.ADDRESS)
                .flatMap(swarm -> Values.boolOf(swarm, Autolock.SETTING))
                .isPresent();
        if (!Autolock.isOn(planned) && !(named && Autolock.mayBeOn(planned))) {
            return List.of();
        }
        Set<Address> seenTo = Ordering.having(graph, UnlockNode.class);
        seenTo.addAll(Ordering.having(graph, DemoteNode.class));
        return planned.wanted("node").stream()
                .filter(node -> !seenTo.contains(node) && restarts(graph, planned, node) && mayManage(planned, node))
                .map(node -> Diagnostic.error(
                                "A manager would stay locked",
                                "The engine of " + node.label() + " is to start again under autolock, and this"
                                        + " plan leaves out its node or could not look at it.")
                        .withHint("Run plan again once it answers; with -target, add: -target='" + node + "'"))
                .toList();
    }

    private static boolean restarts(StepGraph graph, PlanContext planned, Address node) {
        return (EngineOutage.runs(planned.change(node.as("engine"))) && EngineOutage.comes(planned, node))
                || Ordering.startsAgain(graph, planned, node.as("host"));
    }

    private static boolean mayManage(PlanContext planned, Address node) {
        return switch (planned.seen(node)) {
            case Observed.Present(Entries values, Entries _) -> manager(values);
            case Observed.Unreachable _ ->
                planned.spec(node).filter(RequireManagerUnlock::manager).isPresent()
                        || Cluster.begunOn(planned).equals(Optional.of(node.as("host")));
            case Observed.Absent _, Observed.Foreign _ -> false;
        };
    }

    private static boolean manager(Entries node) {
        return Values.textOf(node, "role").equals(Optional.of("manager"));
    }
}
