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
 * The operations that take tasks off nodes and let them have tasks again.
 *
 * @param nodes what the managers tell of all nodes
 * @param chosen the ids of the nodes that are meant, by their addresses of kind {@code node}
 * @param refusals why these cannot all be drained and every service keep its tasks, as sentences; empty where they can
 * @param warnings about the data that tasks would leave behind on these nodes
 */
public record DrainOperations(
        List<ObjectNode> nodes, SortedMap<Address, String> chosen, List<String> refusals, List<Diagnostic> warnings) {
    public DrainOperations {
        nodes = List.copyOf(nodes);
        refusals = List.copyOf(refusals);
        warnings = List.copyOf(warnings);
    }

    /** Looks at the swarm for these hosts; fails where no manager answers. */
    public static DrainOperations of(ReadContext window, Collection<Address> hosts) throws RemoteException, InterruptedException {
        EngineReader manager = switch (Managers.find(window)) {
            case Managers.Found.Gone() -> throw new UserError("There is no swarm, and so no node to drain.");
            case Managers.Found.Silent(String why, var _) -> throw new RemoteException(why, true);
            case Managers.Found.Reached reached -> reached.engine();
        };
        TreeMap<Address, String> chosen = new TreeMap<>();
        for (Address host : hosts) {
            chosen.put(
                    host.as("node"),
                    NodeDocument.recordedId(window, host.as("node"))
                            .orElseThrow(() -> new UserError(host.label() + " is no node of the swarm.")));
        }
        List<ObjectNode> nodes = manager.list(ApiPath.to("/nodes"));
        List<DisplacedService> displaced = DisplacedService.from(manager, window, chosen.values());
        List<ObjectNode> others = others(nodes, chosen.values());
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

    /** Which services have more tasks meanwhile, as the swarm's spec says it for upgrades. */
    public static String surge(Entries swarm) {
        return UpgradePolicy.of(swarm).surge();
    }

    /** Those that are not as available as this word says ({@code active drain}), or of which an earlier run is not done. */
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
     * Drains nodes, one after the other.
     *
     * @param force whether services may lack tasks for it
     */
    public static List<Step> drain(List<Address> nodes, String surge, boolean force) {
        List<Step> steps = new ArrayList<>();
        for (Address node : nodes) {
            steps.add(new SnapshotServices(node));
            steps.add(new DrainManually(node, surge, force ? DrainManually.ACCEPTED : DrainManually.REFUSED));
        }
        return steps;
    }

    /** Has nodes take tasks again. */
    public static List<Step> activate(List<Address> nodes) {
        return nodes.stream().<Step>map(ActivateNode::new).toList();
    }

    /** Why no task could run any more without some nodes; empty where others take tasks. */
    static Optional<String> alone(List<ObjectNode> nodes, Collection<String> without) {
        return Placement.taking(others(nodes, without)).isEmpty()
                ? Optional.of("no other node takes tasks. Have one take them first (skep activate), or add one")
                : Optional.empty();
    }

    private static List<ObjectNode> others(List<ObjectNode> nodes, Collection<String> without) {
        return nodes.stream()
                .filter(node -> !without.contains(node.path("ID").asString("")))
                .toList();
    }
}
