package io.skep.provision.wireguard;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.TimeLimits;
import io.skep.plans.text.value.Value.Entries;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Waits until a host has a tunnel to each peer that answers, so that a blocked port does not show as a join that hangs. */
public record AwaitHandshakes(Address address, Address target) implements Step.Harmless, Step.Interruptible {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @Override
    public String title() {
        return "Wait for the tunnels of " + target.label();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        MeshPeer self = MeshPeer.of(context.outputs(address));
        List<MeshPeer> awaited = new ArrayList<>();
        for (MeshPeer peer : unconnected(context, self)) {
            if (MeshPeers.answers(context, peer.hostAddress(), peer.device())) {
                awaited.add(peer);
            }
        }
        Backoff backoff = context.backoff(TIMEOUT, Duration.ofSeconds(1));
        while (!awaited.isEmpty()) {
            if (!backoff.awaitNext()) {
                throw timeout(self, awaited);
            }
            awaited.retainAll(unconnected(context, self));
        }
        return Entries.NONE;
    }

    private List<MeshPeer> unconnected(ApplyContext context, MeshPeer self)
            throws RemoteException, InterruptedException {
        List<String> connected = new TunnelControl(target, self.device()).connectedKeys(context);
        return MeshPeers.current(context, address).entrySet().stream()
                .filter(peer -> !context.isBeingRemoved(peer.getKey()))
                .map(Map.Entry::getValue)
                .filter(peer -> !connected.contains(peer.publicKey()))
                .toList();
    }

    private static RemoteException timeout(MeshPeer self, List<MeshPeer> peers) {
        String names = peers.stream().map(AwaitHandshakes::describe).collect(Collectors.joining(", "));
        if (self.device().equals(DataPathTunnels.DEVICE)) {
            return new RemoteException(
                            "Encrypted traffic does not pass: " + describe(self) + " had no WireGuard handshake with "
                                    + names + " " + TimeLimits.within(TIMEOUT),
                            /* retryable= */ false)
                    .advising(
                            TunnelControl.waysOut(
                                    "Allow 2377/udp between the hosts in the provider's firewall or the router, and apply again."));
        }
        return new RemoteException(
                        describe(self) + " had no WireGuard handshake with " + names + " " + TimeLimits.within(TIMEOUT)
                                + ". Of each two hosts, one must be reachable from the other",
                        /* retryable= */ false)
                .advising(NextStep.manual("Open that UDP port in the cloud's firewall (open_ports), ufw or the router,"
                        + " or set a reachable address in \"endpoints\"."));
    }

    private static String describe(MeshPeer peer) {
        return peer.hostAddress().label() + " (" + (peer.endpoint().isEmpty() ? "no endpoint" : peer.endpoint()) + ")";
    }
}
