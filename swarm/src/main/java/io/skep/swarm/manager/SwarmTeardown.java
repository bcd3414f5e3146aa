package io.skep.swarm.manager;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.hook.Hooks;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineReader;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Recognizes a plan that deletes the machine of every node. Draining, demoting and leaving would serve no survivor, so
 * such a plan only abandons the swarm.
 *
 * @param deletesMachines the names of the drivers that delete a host's machine with the host
 */
public record SwarmTeardown(Predicate<String> deletesMachines) {

    /** No driver is known to delete machines, so every node leaves. */
    public static final SwarmTeardown NEVER = new SwarmTeardown(_ -> false);

    private record Verdict(boolean abandons) {}

    /** Returns whether the plan abandons a working swarm. Hooks expect each node's turn, so a plan with hooks never does. */
    public boolean abandonsSwarm(PlanContext context) {
        return context.once(
                        Verdict.class,
                        () -> new Verdict(context.change(Cluster.ADDRESS) instanceof Change.Delete
                                && context.observed(Cluster.ADDRESS)
                                        instanceof Observed.Present(Entries values, Entries _)
                                && !Cluster.ObservedSwarm.of(values).otherNodes()
                                && SwarmOutputs.of(context.storedOutputs(Cluster.ADDRESS))
                                        .clusterId()
                                        .isPresent()
                                && Hooks.of(context).specs().isEmpty()
                                && deletesAllNodes(context)))
                .abandons();
    }

    /** Returns whether the machine of every node is deleted by the plan, or is gone already. */
    public boolean deletesAllNodes(PlanContext context) {
        return context.addresses(Kinds.NODE).stream().allMatch(node -> isDeleted(context, node.host()));
    }

    /** Returns the hosts that stay, although an earlier run abandoned their swarm. */
    public List<Address> survivors(PlanContext context) {
        return AbandonedSwarm.of(context.storedOutputs(Cluster.ADDRESS)).stream()
                .flatMap(swarm -> swarm.hosts().stream())
                .filter(host -> context.isStored(host)
                        && !(context.observed(host) instanceof Observed.Absent)
                        && !(context.change(host) instanceof Change.Forget)
                        && !isDeleted(context, host))
                .toList();
    }

    /** Returns whether a host's machine is deleted by the plan, or is gone already. */
    public boolean isDeleted(PlanContext context, Address host) {
        return context.change(host) instanceof Change.Delete delete
                ? HostOutputs.of(delete.before())
                        .driver()
                        .filter(deletesMachines)
                        .isPresent()
                : context.change(host) instanceof Change.Forget && context.observed(host) instanceof Observed.Absent;
    }

    /** Returns whether the swarm has a node that is not in the state, and that is not known to be down. */
    public static boolean hasOtherNodes(ReadContext context, EngineReader manager)
            throws RemoteException, InterruptedException {
        Set<String> stored = NodeOutputs.nodesById(context).keySet();
        return manager.nodes().stream().anyMatch(node -> !stored.contains(node.id()) && !node.isDown());
    }
}
