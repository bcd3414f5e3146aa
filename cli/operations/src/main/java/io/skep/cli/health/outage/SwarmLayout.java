package io.skep.cli.health.outage;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.NodeOutputs;
import io.skep.swarm.service.placement.Placement;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The nodes and services as the managers list them, to tell which service needs which host.
 *
 * @param nodes the nodes of the state's hosts, by host
 * @param otherNodes the nodes that skep does not manage
 */
record SwarmLayout(SortedMap<Address, NodeView> nodes, List<NodeView> otherNodes, List<SwarmService> services) {

    /** Returns empty if there is no swarm. */
    static Optional<SwarmLayout> read(ReadContext context) throws RemoteException, InterruptedException {
        Optional<Managers.SearchResult.Reached> reached = Managers.require(context);
        if (reached.isEmpty()) {
            return Optional.empty();
        }
        EngineReader manager = reached.get().engine();
        Map<String, Address> stored = NodeOutputs.nodesById(context);
        List<NodeView> listed =
                manager.list(ApiPath.to("/nodes")).stream().map(NodeView::new).toList();
        SortedMap<Address, NodeView> nodes = new TreeMap<>();
        for (NodeView node : listed) {
            Optional.ofNullable(stored.get(node.id())).ifPresent(address -> nodes.put(address.host(), node));
        }
        return Optional.of(new SwarmLayout(
                nodes,
                listed.stream().filter(node -> !stored.containsKey(node.id())).toList(),
                SwarmService.list(manager).stream()
                        .sorted(Comparator.comparing(SwarmService::name))
                        .toList()));
    }

    Optional<NodeView> nodeOf(Address host) {
        return Optional.ofNullable(nodes.get(host));
    }

    /** Returns the services that may run on a host, and on no other node that accepts tasks. */
    List<SwarmService> confinedTo(Address host) {
        return services.stream()
                .filter(service -> mayRunOn(service, host) && !mayRunElsewhere(service, host))
                .toList();
    }

    boolean mayRunOn(SwarmService service, Address host) {
        return nodeOf(host)
                .filter(node -> Placement.of(service).capacityOf(node) > 0)
                .isPresent();
    }

    private boolean mayRunElsewhere(SwarmService service, Address host) {
        Placement placement = Placement.of(service);
        return otherNodes.stream().anyMatch(placement::isEligible)
                || nodes.entrySet().stream()
                        .anyMatch(other -> !other.getKey().equals(host) && placement.isEligible(other.getValue()));
    }

    Optional<SwarmService> service(String name) {
        return services.stream().filter(service -> service.name().equals(name)).findFirst();
    }
}
