package io.skep.provision.tls;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;

/** Removes a client's files from the machine that runs skep. A {@link Revocation} deals with their copies. */
record RemoveClient(Address address) implements Step.Harmless, Step.OnResource {

    @Override
    public String title() {
        return "Remove the client certificate of " + address.name();
    }

    @Override
    public Entries run(ApplyContext context) {
        ClientFiles.of(context.dataDirectory(), address.name()).remove();
        return Entries.NONE;
    }
}
