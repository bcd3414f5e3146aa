package io.skep.provision.firewall;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;

/** Leaves the firewall of a host that is going away in force, and stops sending it changes of membership. */
public record ReleaseFirewall(Address address) implements Step.Harmless {

    @Override
    public Address target() {
        return Members.LOCK;
    }

    @Override
    public String title() {
        return "Stop managing the firewall on " + address.label();
    }

    @Override
    public Entries run(ApplyContext context) {
        return FirewallType.outputs(false);
    }
}
