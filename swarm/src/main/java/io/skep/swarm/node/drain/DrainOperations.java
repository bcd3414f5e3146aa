package io.skep.swarm.node.drain;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.cluster.UpgradePolicy;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.node.model.NodeDocument;
import io.skep.swarm.node.model.PreDrainSnapshot;
import io.skep.swarm.service.placement.Placement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.node.ObjectNode;

/**
 * Plans the operations that drain nodes and activate them again.
 *
 * @param nodes all nodes as the managers report them
 * @param chosen the IDs of the selected nodes, by their addresses of kind {@code node}
 * @param refusals the reasons why draining all selected nodes would leave a service short of tasks; empty if it would
 *     not
 * @param warnings warnings about the data that tasks would leave behind on the selected nodes
 */
public record DrainOperations(
        List<ObjectNode> nodes, SortedMap<Address, String> chosen, List<String> refusals, List<Diagnostic> warnings) {
    public DrainOperations {
        nodes = List.copyOf(nodes);
        refusals = List.copyOf(refusals);
        warnings = List.copyOf(warnings);
    }

    /** Reads the swarm to assess draining these hosts. Fails if no manager responds. */
    public static DrainOperations of(ReadContext window, Collection<Address> hosts) throws RemoteException, InterruptedException {
        EngineReader manager = switch (Managers.find(window)) {
            case Managers.Found.Gone() -> throw new UserError("There is no swarm, so there is no node to drain.");
            case Managers.Found.Silent(String why, var _) -> throw new RemoteException(why, true);
            case Managers.Found.Reached reached -> reached.engine();
        };
        TreeMap<Address, String> chosen = new TreeMap<>();
        for (Address host : hosts) {
            chosen.put(
                    host.as("node"),
                    NodeDocument.recordedId(window, host.as("node"))
                            .orElseThrow(() -> new UserError(host.label() + " is not a node of the swarm.")));
        }
        List<ObjectNode> nodes = manager.list(ApiPath.to("/nodes"));
        List<DisplacedService> displaced = DisplacedService.from(manager, window, chosen.values());
        List<ObjectNode> others = excluding(nodes, chosen.values());
        List<String> refusals = alone(nodes, chosen.values())
                .map(List::of)
                .orElseGet(() -> displaced.stream()
                        .flatMap(service -> service.refusal(others).or(() -> service.loss(chosen.values())).stream())
                        .toList());
        return new DrainOperations(
                nodes,
                chosen,
                refusals,
                displaced.stream()
                        .flatMap(service -> service.warning(others).stream())
                        .toList());
    }

    /** Returns which services start extra tasks during a drain, taken from the swarm's upgrade policy. */
    public static String surge(Entries swarm) {
        return UpgradePolicy.of(swarm).surge();
    }

    /**
     * Returns the selected nodes that do not have the given availability ({@code active} or {@code drain}), or on which
     * an earlier run is unfinished.
     */
    public List<Address> others(String availability, ReadContext window) {
        return chosen.entrySet().stream()
                .filter(each -> PreDrainSnapshot.in(window.outputs(each.getKey())).isPresent()
                        || nodes.stream()
                                .filter(node -> node.path("ID").asString("").equals(each.getValue()))
                                .noneMatch(node -> node.path("Spec")
                                        .path("Availability")
                                        .asString("")
                                        .equals(availability)))
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Returns the steps that drain the nodes one at a time.
     *
     * @param force whether to drain even if services end up short of tasks
     */
    public static List<Step> drain(List<Address> nodes, String surge, boolean force) {
        List<Step> steps = new ArrayList<>();
        for (Address node : nodes) {
            steps.add(new SnapshotServices(node));
            steps.add(new DrainManually(node, surge, force ? DrainManually.ACCEPTED : DrainManually.REFUSED));
        }
        return steps;
    }

    /** Returns the steps that make the nodes accept tasks again. */
    public static List<Step> activate(List<Address> nodes) {
        return nodes.stream().<Step>map(ActivateNode::new).toList();
    }

    /**
     * Returns an error message if no task could run without the given nodes, or empty if another node accepts tasks.
     */
    static Optional<String> alone(List<ObjectNode> nodes, Collection<String> without) {
        return Placement.taking(excluding(nodes, without)).isEmpty()
                ? Optional.of("no other node accepts tasks. Activate one with `skep activate`, or add a node")
                : Optional.empty();
    }

    private static List<ObjectNode> excluding(List<ObjectNode> nodes, Collection<String> without) {
        return nodes.stream()
                .filter(node -> !without.contains(node.path("ID").asString("")))
                .toList();
    }
}
