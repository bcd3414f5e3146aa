package io.skep.provision.wireguard;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.setting.HostSettings;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finds the peers of a tunnel, and sends each of them the list of the others. A mesh is the tunnels of one block. */
final class MeshPeers {

    /** The target of the steps that rewrite the lists, so that they run one at a time. */
    static final Address LOCK = Address.of(Kinds.WIREGUARD, "all");

    private MeshPeers() {}

    static boolean arePeers(Address tunnel, Address other) {
        return other.is(Kinds.WIREGUARD)
                && !other.equals(tunnel)
                && HostSettings.blockInstanceOf(other).equals(HostSettings.blockInstanceOf(tunnel));
    }

    /** Returns the peers that have a key by now. */
    static SortedMap<Address, MeshPeer> current(ReadContext context, Address tunnel) {
        SortedMap<Address, MeshPeer> peers = new TreeMap<>();
        context.outputs(Kinds.WIREGUARD).forEach((other, outputs) -> peers.put(other, MeshPeer.of(outputs)));
        peers.entrySet()
                .removeIf(peer -> !arePeers(tunnel, peer.getKey())
                        || peer.getValue().publicKey().isEmpty());
        return peers;
    }

    /** Returns the peers that the state has. Unlike {@link #current}, they do not depend on how far a refresh has got. */
    static List<MeshPeer> recorded(ReadContext context, Address tunnel) {
        return context.cache()
                .get(RefreshTarget.Lookup.class)
                .map(refresh -> refresh.dependencies().keySet().stream()
                        .filter(other -> arePeers(tunnel, other))
                        .map(other -> MeshPeer.of(refresh.targets().apply(other).outputs()))
                        .filter(peer -> !peer.publicKey().isEmpty())
                        .toList())
                .orElseGet(() -> List.copyOf(current(context, tunnel).values()));
    }

    /** Returns the list that the host with a key must have. A renamed host is in the mesh twice for a while. */
    static List<String> linesFor(String publicKey, Collection<MeshPeer> mesh) {
        return mesh.stream()
                .filter(peer -> !peer.publicKey().equals(publicKey))
                .map(MeshPeer::line)
                .distinct()
                .sorted()
                .toList();
    }

    /** Sends a peer its list, unless its host is still down. The first plan after its return finds the list outdated. */
    static void publish(ApplyContext context, MeshPeer receiver, Collection<MeshPeer> mesh)
            throws RemoteException, InterruptedException {
        if (answers(context, receiver.hostAddress(), receiver.device())) {
            write(context, receiver, mesh);
        }
    }

    static void write(ApplyContext context, MeshPeer receiver, Collection<MeshPeer> mesh)
            throws RemoteException, InterruptedException {
        new TunnelControl(receiver.hostAddress(), receiver.device())
                .setPeers(context, linesFor(receiver.publicKey(), mesh));
    }

    /** Asks again a host that the refresh did not reach, because this apply may have started or replaced it. */
    static boolean answers(ApplyContext context, Address host, String device) throws InterruptedException {
        if (context.outputs(host).equals(Entries.NONE)) {
            return false;
        }
        try {
            if (!context.reachability(host).isReadable()) {
                new TunnelControl(host, device).read(context);
            }
            return true;
        } catch (RemoteException | UserError failure) {
            context.note("skipping " + device + " on " + host.label() + ": " + failure.getMessage());
            return false;
        }
    }
}
