package io.skep.provision.firewall;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;

/** Removes the table, its files and its service from a host that continues to exist. */
public record RemoveFirewall(Address address) implements Step.Harmless {

    @Override
    public Address target() {
        return address.host();
    }

    @Override
    public boolean changesOnlyItsHost() {
        return true;
    }

    @Override
    public String title() {
        return "Remove the firewall from " + address.label();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        FirewallScripts.requireSuccess(
                context.connect(target()).run(RuleService.of(address).remove()),
                target(),
                "cannot remove the firewall");
        return FirewallType.outputs(false);
    }
}
