package io.skep.provision.tls;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;

/** Removes the CA's private keys. The remaining hosts no longer accept the certificates that it signed. */
record RemoveAuthority(Address address) implements Step.Harmless, Step.OnResource {

    @Override
    public String title() {
        return "Remove the keys of the certificate authority";
    }

    @Override
    public Entries run(ApplyContext context) {
        new AuthorityFile(context.dataDirectory()).remove();
        return Entries.NONE;
    }
}
