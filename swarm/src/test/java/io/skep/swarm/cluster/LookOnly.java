package io.skep.swarm.cluster;

import io.skep.plans.apply.Ownership;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.apply.RefreshCache;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import java.nio.file.Path;
import java.time.Instant;
import java.util.SortedMap;

/**
 * A read-only view of a context, like the one that planning receives. It is deliberately not an {@code ApplyContext}.
 */
public record LookOnly(ReadContext inner, RefreshCache hints) implements ReadContext {

    public LookOnly(ReadContext inner) {
        this(inner, new RefreshCache());
    }

    @Override
    public Ownership ownership() {
        return inner.ownership();
    }

    @Override
    public Path folder() {
        return inner.folder();
    }

    @Override
    public Path ownFolder() {
        return inner.ownFolder();
    }

    @Override
    public Instant now() {
        return inner.now();
    }

    @Override
    public Observed seen(Address address) {
        return inner.seen(address);
    }

    @Override
    public SortedMap<Address, Entries> outputs(String kind) {
        return inner.outputs(kind);
    }

    @Override
    public Entries outputs(Address address) {
        return inner.outputs(address);
    }

    @Override
    public ReadOnlyConnection look(Address host) throws RemoteException, InterruptedException {
        return inner.look(host);
    }
}
