package io.skep.provision.tls;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;

/** Removes an authority's keys: nothing that it signed counts any more on the hosts that are left. */
record RemoveAuthority(Address address) implements Step {

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Remove the keys of the certificate authority";
    }

    @Override
    public Entries run(ApplyContext world) {
        new AuthorityFile(world.ownFolder()).remove();
        return Entries.NONE;
    }
}
