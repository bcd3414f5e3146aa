package io.skep.cli.operate;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.NodeDocument;
import io.skep.swarm.service.task.GracePeriods;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Some hosts' entries in the managers' list of nodes. A host outside the swarm has none. */
record SwarmMembers(Map<Address, NodeView> entries, int swarmSize, Optional<EngineReader> manager) {

    /** Reads the list, unless none of the hosts can be a node. Fails if no manager responds. */
    static SwarmMembers read(ReadContext context, Collection<Address> hosts)
            throws RemoteException, InterruptedException {
        Map<String, Address> hostsById = new HashMap<>();
        hosts.forEach(host -> NodeDocument.storedId(context, host.node()).ifPresent(id -> hostsById.put(id, host)));
        Optional<Managers.SearchResult.Reached> manager =
                hostsById.isEmpty() ? Optional.empty() : Managers.require(context);
        List<NodeView> nodes =
                manager.isEmpty() ? List.of() : manager.get().engine().nodes();

        Map<Address, NodeView> entries = new HashMap<>();
        nodes.forEach(node -> Optional.ofNullable(hostsById.get(node.id())).ifPresent(host -> entries.put(host, node)));
        return new SwarmMembers(entries, nodes.size(), manager.map(Managers.SearchResult.Reached::engine));
    }

    Optional<NodeView> find(Address host) {
        return Optional.ofNullable(entries.get(host));
    }

    /** Returns whether a node may have a task whose grace period its engine's shutdown would cut short. */
    boolean hasSlowTasks(NodeView entry) throws RemoteException, InterruptedException {
        return manager.isPresent() && GracePeriods.hasSlowTasks(manager.get(), entry.id());
    }

    NodeView require(Address host) {
        return find(host).orElseThrow(() -> new UserError(host.label() + " is not a node of the swarm."));
    }
}
