package io.skep.swarm.network.host;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.network.SwarmNetwork;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The nodes with which one node exchanges gossip about tasks. The managers take no part in that, so they list a node as
 * ready even if its tasks cannot reach those of the other nodes.
 *
 * @param address the IP address that the node advertises
 * @param peers the addresses of its peers on the ingress network, which every node joins
 */
public record GossipPeers(Address host, String address, Set<String> peers) {

    /** A host whose node has no gossip with some others, in one direction or in both. */
    public record Outsider(Address host, List<Address> others) {}

    /** Returns a node's peers. Returns empty if the swarm has no ingress network, or the node has not joined it. */
    public static Optional<GossipPeers> read(ReadContext context, Address host)
            throws RemoteException, InterruptedException {
        EngineReader engine = HostEngines.reader(context, host);
        Optional<SwarmNetwork> listed = SwarmNetwork.ingress(engine);
        if (listed.isEmpty()) {
            return Optional.empty();
        }
        // Only the inspection of a network has its peers.
        Set<String> peers = SwarmNetwork.find(engine, listed.get().id())
                .map(SwarmNetwork::peerAddresses)
                .orElse(Set.of());
        return peers.isEmpty()
                ? Optional.empty()
                : Optional.of(new GossipPeers(host, Membership.of(engine).address(), peers));
    }

    /** Returns few nodes that explain all missing links, so that one isolated node does not accuse all the others. */
    public static List<Outsider> findOutsiders(List<GossipPeers> nodes) {
        List<GossipPeers> remaining = new ArrayList<>(nodes);
        List<Outsider> outsiders = new ArrayList<>();
        for (Optional<Outsider> worst = worstOf(remaining); worst.isPresent(); worst = worstOf(remaining)) {
            Outsider outsider = worst.get();
            outsiders.add(outsider);
            remaining.removeIf(node -> node.host().equals(outsider.host()));
        }
        return outsiders;
    }

    private static Optional<Outsider> worstOf(List<GossipPeers> nodes) {
        return nodes.stream()
                .map(node -> new Outsider(node.host(), node.strangersAmong(nodes)))
                .filter(outsider -> !outsider.others().isEmpty())
                .max(Comparator.comparingInt(outsider -> outsider.others().size()));
    }

    private List<Address> strangersAmong(List<GossipPeers> nodes) {
        return nodes.stream()
                .filter(other -> !other.host().equals(host))
                .filter(other ->
                        !peers.contains(other.address()) || !other.peers().contains(address))
                .map(GossipPeers::host)
                .toList();
    }
}
