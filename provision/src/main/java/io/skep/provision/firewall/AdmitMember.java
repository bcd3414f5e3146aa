package io.skep.provision.firewall;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;

/** Opens the swarm ports of every existing firewall to a host. Later firewalls read its addresses from the outputs. */
public record AdmitMember(Address address, Entries spec) implements Step.Harmless {

    @Override
    public Address target() {
        return Members.LOCK;
    }

    @Override
    public String title() {
        return "Open the swarm ports to " + address.label();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        Address host = address.host();
        SortedSet<String> own = Members.addressesOf(context, context.connect(host), host, context.resolve(spec));
        if (own.isEmpty()) {
            throw new UserError(address.label() + ": cannot find the host's IP address for the firewalls. Set"
                    + " swarm { advertise_addr = \"...\" } to it");
        }
        SortedSet<String> all = Members.current(context, Set.of(address));
        all.addAll(own);
        Members.publish(context, all);
        return Entries.NONE.with(Members.ADDRESSES, Values.texts(List.copyOf(own)));
    }
}
