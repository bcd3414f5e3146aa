package io.skep.provision.wireguard;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.Effect;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.resource.OnHostType;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Gives a host's interface its key and address, and makes the host and its peers known to each other.
 *
 * @param tunnelAddress empty for one of the {@link DataPathTunnels}, which has the address of its node
 * @param retiredKey a public key that the host must replace if it still has it, or an empty string
 */
public record JoinMesh(Address address, Entries spec, String tunnelAddress, String retiredKey) implements Step {

    @Override
    public Address target() {
        return MeshPeers.LOCK;
    }

    Address host() {
        return OnHostType.hostOf(address, spec);
    }

    @Override
    public String title() {
        return "Configure " + TunnelSpec.of(spec).device() + " on " + host().label()
                + (tunnelAddress.isEmpty() ? "" : " as " + tunnelAddress);
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        boolean isInUse =
                !(context.change(address) instanceof Change.Create) && context.change(host()) instanceof Change.NoOp;
        return isInUse ? List.of(new Effect.ReconfiguresHost(host())) : List.of();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        TunnelSpec tunnel = TunnelSpec.of(context.resolve(spec));
        if (!TunnelSpec.isEndpoint(tunnel.endpoint().known().orElse(""))) {
            throw new UserError(
                    "The endpoint of " + host().label() + " must be " + TunnelSpec.ENDPOINT_FORM + ".",
                    NextStep.manual("Set it in \"endpoints\"."));
        }
        String own = tunnel.isDataPath() ? dataPathAddress(context, tunnel) : tunnelAddress;
        String publicKey = new TunnelControl(host(), tunnel.device()).configure(context, tunnel, own, retiredKey);
        MeshPeer self = tunnel.toPeer(publicKey, own);
        Collection<MeshPeer> peers = MeshPeers.current(context, address).values();
        List<MeshPeer> mesh = Stream.concat(peers.stream(), Stream.of(self)).toList();
        for (MeshPeer peer : peers) {
            MeshPeers.publish(context, peer, mesh);
        }
        MeshPeers.write(context, self, mesh);
        return self.toOutputs();
    }

    private String dataPathAddress(ApplyContext context, TunnelSpec tunnel)
            throws RemoteException, InterruptedException {
        return tunnel.dataPath()
                .resolve(context)
                .orElseThrow(
                        () -> new UserError(
                                host().label() + " has no address for its overlay traffic.",
                                NextStep.manual(
                                        "Set advertise_addr in its swarm block to an address that the other nodes can reach.")));
    }
}
