package io.skep.swarm.node;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.node.drain.ActivateNode;
import io.skep.swarm.node.drain.DrainOperations;
import io.skep.swarm.node.membership.AwaitNode;
import io.skep.swarm.node.membership.CheckQuorum;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Plans the swarm's part of stopping or rebooting hosts on the user's command. Decides whether the shutdown is safe,
 * and provides the steps that run before and after it.
 *
 * @param drain the swarm's nodes and the effects of draining the selected ones
 * @param nodesToDrain the nodes that must be drained first
 * @param restart whether the hosts are started again immediately
 * @param force whether the nodes are drained even if services lose tasks
 */
public record ShutdownPlan(DrainOperations drain, List<Address> nodesToDrain, boolean restart, boolean force) {
    public ShutdownPlan {
        nodesToDrain = List.copyOf(nodesToDrain);
    }

    /** Reads the swarm to plan the shutdown of these hosts, which must be nodes. Fails if no manager responds. */
    public static ShutdownPlan of(ReadContext context, Collection<Address> hosts, boolean restart, boolean force)
            throws RemoteException, InterruptedException {
        DrainOperations drain = DrainOperations.of(context, hosts);
        // The tasks of a swarm's only node cannot move, and they start again when it returns.
        boolean onlyNode = restart && drain.nodes().size() == 1;
        return new ShutdownPlan(drain, onlyNode ? List.of() : drain.nodesToChange("drain", context), restart, force);
    }

    /**
     * Returns why the hosts must not be shut down and what to do instead, without a final period. Returns empty if the
     * shutdown is safe.
     */
    public Optional<String> refusalReason() {
        List<NodeView> managers =
                drain.nodes().stream().filter(NodeView::isManager).toList();
        List<NodeView> remaining = managers.stream()
                .filter(manager -> !drain.selected().containsValue(manager.id()))
                .toList();
        long reachable = remaining.stream()
                .filter(manager ->
                        manager.isReachable() && !drain.silentManagers().contains(manager.id()))
                .count();
        boolean losesQuorum = remaining.size() < managers.size() && reachable <= managers.size() / 2;
        // The only manager may be unavailable for the duration of a restart.
        if (losesQuorum && !(restart && remaining.isEmpty())) {
            return Optional.of("without " + selectedNames() + ", only " + reachable + " of " + managers.size()
                    + " managers would be reachable, which is not a quorum. "
                    + (restart || !drain.silentManagers().isEmpty()
                            ? "Bring the other managers back online first"
                            : "To stop all hosts together, run the command with -all"));
        }
        return force || nodesToDrain.isEmpty() || drain.refusalReasons().isEmpty()
                ? Optional.empty()
                : Optional.of(String.join("; ", drain.refusalReasons())
                        + (restart
                                ? ". To accept that those tasks are down until the host is back, run the command again with -force"
                                : ". To drain the nodes anyway, run `skep drain` with -force first"));
    }

    /** Returns warnings about the data that moved tasks would leave behind. */
    public List<Diagnostic> warnings() {
        return nodesToDrain.isEmpty() ? List.of() : drain.warnings();
    }

    /**
     * Returns the steps that run before a node's host is shut down. Returns none for a node that is not part of this
     * plan.
     *
     * @param surge which services start extra tasks during the drain, as returned by {@link DrainOperations#surge}
     */
    public List<Step> stepsBefore(Address node, String surge) {
        List<Step> steps = new ArrayList<>();
        if (nodesToDrain.contains(node)) {
            steps.addAll(DrainOperations.drainSteps(List.of(node), surge, force));
        }
        String id = drain.selected().getOrDefault(node, "");
        if (drain.nodes().stream().anyMatch(entry -> entry.id().equals(id) && entry.isManager())) {
            steps.add(new CheckQuorum(node));
        }
        return steps;
    }

    /**
     * Returns the steps that run after a node's host has started again.
     *
     * @param activate whether the node should accept tasks again
     */
    public static List<Step> stepsAfter(Address node, boolean activate) {
        return activate ? List.of(new AwaitNode(node), new ActivateNode(node)) : List.of(new AwaitNode(node));
    }

    private String selectedNames() {
        return drain.selected().keySet().stream().map(Address::label).collect(Collectors.joining(", "));
    }
}
