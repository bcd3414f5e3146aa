package io.skep.provision.firewall;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Set;

/** Closes the swarm ports of every firewall to a host that has left the swarm. */
public record RevokeMember(Address address) implements Step.Harmless {

    @Override
    public Address target() {
        return Members.LOCK;
    }

    @Override
    public String title() {
        return "Close the swarm ports to " + address.label();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        Members.publish(context, Members.current(context, Set.of(address)));
        return Entries.NONE.with(Members.ADDRESSES, Values.texts(List.of()));
    }
}
