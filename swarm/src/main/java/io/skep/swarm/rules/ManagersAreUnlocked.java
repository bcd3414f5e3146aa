package io.skep.swarm.rules;

import io.skep.plans.plan.OrderRule;
import io.skep.plans.plan.StepGraph;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Planned;
import io.skep.plans.resource.Seen;
import io.skep.plans.text.Diagnostic;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.cluster.Autolock;
import io.skep.swarm.cluster.Cluster;
import io.skep.swarm.node.DemoteNode;
import io.skep.swarm.node.Outage;
import io.skep.swarm.node.UnlockNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * No manager of an autolocked swarm is restarted by a plan that does not unlock it afterwards, because it leaves the node out or could not look at it:
 * when the last one is locked nobody can tell the key.
 */
public final class ManagersAreUnlocked implements OrderRule {

    @Override
    public String name() {
        return "ManagersAreUnlocked";
    }

    @Override
    public List<Diagnostic> order(StepGraph graph, Planned planned) {
        boolean named = planned.spec(Cluster.ADDRESS)
                .flatMap(swarm -> Values.boolOf(swarm, Autolock.SETTING))
                .isPresent();
        if (!Autolock.isOn(planned) && !(named && Autolock.mayBeOn(planned))) {
            return List.of();
        }
        Set<Address> seenTo = Orders.having(graph, UnlockNode.class);
        seenTo.addAll(Orders.having(graph, DemoteNode.class));
        return planned.wanted("node").stream()
                .filter(node -> !seenTo.contains(node) && restarts(graph, planned, node) && mayManage(planned, node))
                .map(node -> Diagnostic.error(
                                "A manager would stay locked",
                                "The engine of " + node.label() + " is to start again under autolock, and this"
                                        + " plan leaves out its node or could not look at it.")
                        .withHint("Run plan again once it answers; with -target, add: -target='" + node + "'"))
                .toList();
    }

    private static boolean restarts(StepGraph graph, Planned planned, Address node) {
        return (Outage.runs(planned.change(node.as("engine"))) && Outage.comes(planned, node))
                || Orders.startsAgain(graph, planned, node.as("host"));
    }

    private static boolean mayManage(Planned planned, Address node) {
        return switch (planned.seen(node)) {
            case Seen.Present(Entries values, Entries _) -> manager(values);
            case Seen.Unreachable _ ->
                planned.spec(node).filter(ManagersAreUnlocked::manager).isPresent()
                        || Cluster.begunOn(planned).equals(Optional.of(node.as("host")));
            case Seen.Absent _, Seen.Foreign _ -> false;
        };
    }

    private static boolean manager(Entries node) {
        return Values.textOf(node, "role").equals(Optional.of("manager"));
    }
}
