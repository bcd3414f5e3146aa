package io.skep.swarm.node;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.node.drain.ActivateNode;
import io.skep.swarm.node.drain.DrainOperations;
import io.skep.swarm.node.membership.AwaitNode;
import io.skep.swarm.node.membership.CheckQuorum;
import io.skep.swarm.node.model.NodeDocument;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/**
 * Plans the shutdown of nodes' hosts: decides whether it is safe, and provides the steps that run before and after it.
 *
 * @param draining the nodes as the managers report them
 * @param busy the nodes that must be drained first
 * @param returns whether the hosts are started again immediately
 */
public record ShutdownPlan(DrainOperations draining, List<Address> busy, boolean returns) {
    public ShutdownPlan {
        busy = List.copyOf(busy);
    }

    /** Reads the swarm to plan the shutdown of these hosts, which must be nodes. Fails if no manager responds. */
    public static ShutdownPlan of(ReadContext window, Collection<Address> hosts, boolean returns)
            throws RemoteException, InterruptedException {
        DrainOperations draining = DrainOperations.of(window, hosts);
        // The tasks of a swarm's only node cannot move, and they start again when it returns.
        boolean only = returns && draining.nodes().size() == 1;
        return new ShutdownPlan(draining, only ? List.of() : draining.others("drain", window), returns);
    }

    /**
     * Returns why the hosts must not be shut down and what to do instead, without a final period. Returns empty if the
     * shutdown is safe.
     */
    public Optional<String> refusal() {
        List<ObjectNode> managers =
                draining.nodes().stream().filter(NodeDocument::manager).toList();
        List<ObjectNode> left = managers.stream().filter(each -> !chosen(each)).toList();
        long answering = left.stream().filter(NodeDocument::reachable).count();
        boolean missed = left.size() < managers.size() && answering <= managers.size() / 2;
        // The only manager may be unavailable for the duration of a restart.
        if (missed && !(returns && left.isEmpty())) {
            return Optional.of("without " + names() + ", only " + answering + " of " + managers.size() + " managers would be reachable, which is not a quorum. " + (returns ? "Bring the other managers back online first" : "To stop all hosts together, run the command with -all"));
        }
        return busy.isEmpty() || draining.refusals().isEmpty()
                ? Optional.empty()
                : Optional.of(String.join("; ", draining.refusals()) + ". To drain the nodes anyway, run `skep drain` with -force first");
    }

    /** Returns warnings about the data that moved tasks would leave behind. */
    public List<Diagnostic> warnings() {
        return busy.isEmpty() ? List.of() : draining.warnings();
    }

    /**
     * Returns the steps that run before a node's host is shut down. Returns none for a node that is not part of this
     * plan.
     *
     * @param surge which services start extra tasks during the drain, as returned by {@link DrainOperations#surge}
     */
    public List<Step> before(Address node, String surge) {
        List<Step> steps = new ArrayList<>();
        if (busy.contains(node)) {
            steps.addAll(DrainOperations.drain(List.of(node), surge, false));
        }
        String id = draining.chosen().getOrDefault(node, "");
        if (draining.nodes().stream().anyMatch(each -> id(each).equals(id) && NodeDocument.manager(each))) {
            steps.add(new CheckQuorum(node));
        }
        return steps;
    }

    /**
     * Returns the steps that run after a node's host has started again.
     *
     * @param tasks whether the node should accept tasks again
     */
    public static List<Step> after(Address node, boolean tasks) {
        return tasks ? List.of(new AwaitNode(node), new ActivateNode(node)) : List.of(new AwaitNode(node));
    }

    private boolean chosen(ObjectNode node) {
        return draining.chosen().containsValue(id(node));
    }

    private String names() {
        return draining.chosen().keySet().stream().map(Address::label).collect(Collectors.joining(", "));
    }

    private static String id(ObjectNode node) {
        return node.path("ID").asString("");
    }
}
