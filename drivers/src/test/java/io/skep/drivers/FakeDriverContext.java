package io.skep.drivers;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.Ownership;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observations;
import io.skep.plans.resource.Observed;
import io.skep.plans.resource.Reachability;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** An apply context with no hosts to connect to, in which secrets resolve to their content. */
public final class FakeDriverContext implements ApplyContext {

    @Override
    public Ownership ownership() {
        return new Ownership("shop", "lineage-1");
    }

    @Override
    public Path directory() {
        return Path.of("/topology");
    }

    @Override
    public Path dataDirectory() {
        return Path.of("/topology/.skep");
    }

    @Override
    public Observed observed(Address address) {
        return new Observed.Absent();
    }

    @Override
    public Reachability reachability(Address host) {
        return Observations.reachability(observed(host), observed(host.engine()));
    }

    @Override
    public SortedMap<Address, Entries> outputs(String kind) {
        return new TreeMap<>();
    }

    @Override
    public Entries outputs(Address address) {
        return Entries.NONE;
    }

    @Override
    public ReadOnlyConnection connectReadOnly(Address host) {
        throw new AssertionError("a driver must not connect to a host");
    }

    @Override
    public Connection connect(Address host) {
        throw new AssertionError("a driver must not connect to a host");
    }

    @Override
    public Entries resolveDeferred(Entries entries) {
        return entries;
    }

    @Override
    public Entries resolve(Entries entries) {
        TreeMap<String, Value> resolved = new TreeMap<>();
        for (Map.Entry<String, Value> entry : entries.entries().entrySet()) {
            resolved.put(
                    entry.getKey(),
                    entry.getValue() instanceof Value.Secret secret ? secret.inner() : entry.getValue());
        }
        return new Entries(resolved);
    }

    @Override
    public String stepId() {
        return "step-1";
    }

    @Override
    public Instant now() {
        return Instant.EPOCH;
    }

    @Override
    public void sleep(Duration duration) {}
}
