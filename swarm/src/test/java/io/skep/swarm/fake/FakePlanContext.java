package io.skep.swarm.fake;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** A plan made by hand: what is wanted, seen and changed is put in by the test. */
public final class FakePlanContext implements PlanContext {

    private final TreeMap<Address, Entries> wanted = new TreeMap<>();
    private final TreeMap<Address, Observed> seen = new TreeMap<>();
    private final TreeMap<Address, Change> changes = new TreeMap<>();
    private final TreeSet<Address> begun = new TreeSet<>();

    /** A resource is wanted. */
    public FakePlanContext wants(Address address, Entries spec) {
        wanted.put(address, spec);
        return this;
    }

    /** A resource was seen. */
    public FakePlanContext saw(Address address, Observed found) {
        seen.put(address, found);
        return this;
    }

    /** A resource is changed. */
    public FakePlanContext changes(Change change) {
        changes.put(change.address(), change);
        return this;
    }

    /** An earlier apply began to change it and was broken off. */
    public FakePlanContext began(Address address) {
        begun.add(address);
        return this;
    }

    @Override
    public boolean begun(Address address) {
        return begun.contains(address);
    }

    @Override
    public SortedSet<Address> wanted(String kind) {
        TreeSet<Address> found = new TreeSet<>(wanted.keySet());
        found.removeIf(address -> !address.kind().equals(kind));
        return found;
    }

    @Override
    public Optional<Entries> spec(Address address) {
        return Optional.ofNullable(wanted.get(address));
    }

    @Override
    public Observed seen(Address address) {
        return seen.getOrDefault(address, new Observed.Absent());
    }

    @Override
    public Change change(Address address) {
        return changes.getOrDefault(address, new Change.NoOp(address));
    }
}
