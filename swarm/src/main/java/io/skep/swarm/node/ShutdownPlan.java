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
 * Nodes whose hosts are to be turned off: why that may not be, and what comes before and after it.
 *
 * @param draining the nodes, as the managers tell of them
 * @param busy those whose tasks are to be taken off them first
 * @param returns whether they are turned on again at once
 */
public record ShutdownPlan(DrainOperations draining, List<Address> busy, boolean returns) {
    public ShutdownPlan {
        busy = List.copyOf(busy);
    }

    /** Looks at the swarm for these hosts, which are nodes of it; fails where no manager answers. */
    public static ShutdownPlan of(ReadContext window, Collection<Address> hosts, boolean returns)
            throws RemoteException, InterruptedException {
        DrainOperations draining = DrainOperations.of(window, hosts);
        // The tasks of an only node have nowhere to go, and come back with it.
        boolean only = returns && draining.nodes().size() == 1;
        return new ShutdownPlan(draining, only ? List.of() : draining.others("drain", window), returns);
    }

    /** Why they may not be turned off, and what to do instead, as a sentence without its full stop; empty where they may. */
    public Optional<String> refusal() {
        List<ObjectNode> managers =
                draining.nodes().stream().filter(NodeDocument::manager).toList();
        List<ObjectNode> left = managers.stream().filter(each -> !chosen(each)).toList();
        long answering = left.stream().filter(NodeDocument::reachable).count();
        boolean missed = left.size() < managers.size() && answering <= managers.size() / 2;
        // Nobody misses the only manager for as long as it takes to start it again.
        if (missed && !(returns && left.isEmpty())) {
            return Optional.of("without " + names() + " only " + answering + " of " + managers.size()
                    + " managers would answer, which is no majority. "
                    + (returns ? "Bring the others back first" : "To stop all hosts together, type it with -all"));
        }
        return busy.isEmpty() || draining.refusals().isEmpty()
                ? Optional.empty()
                : Optional.of(String.join("; ", draining.refusals())
                        + ". To have their tasks taken off them all the same, type skep drain with -force first");
    }

    /** About the data that tasks would leave behind. */
    public List<Diagnostic> warnings() {
        return busy.isEmpty() ? List.of() : draining.warnings();
    }

    /**
     * What comes before the host of a node is turned off; nothing for one that is not among these.
     *
     * @param surge which services have more tasks meanwhile, as {@link DrainOperations#surge} says it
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

    /** What comes once the host of a node is on again; {@code tasks}: whether the node is to take them. */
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
