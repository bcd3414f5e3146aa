package io.skep.provision.wireguard;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;

/** Sends a host's overlay traffic through its tunnels, once their handshakes have shown that they work. */
public record RouteOverlays(Address address, Address target) implements Step.Harmless {

    @Override
    public String title() {
        return "Encrypt the overlay traffic of " + target.label();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        new TunnelControl(target, DataPathTunnels.DEVICE).routeOverlays(context);
        return Entries.NONE;
    }
}
