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

/** A {@link PlanContext} whose desired specs, observed states and changes are set by the test. */
public final class FakePlanContext implements PlanContext {

    private final TreeMap<Address, Entries> wanted = new TreeMap<>();
    private final TreeMap<Address, Observed> seen = new TreeMap<>();
    private final TreeMap<Address, Change> changes = new TreeMap<>();
    private final TreeSet<Address> begun = new TreeSet<>();

    /** Adds a resource to the desired state. */
    public FakePlanContext wants(Address address, Entries spec) {
        wanted.put(address, spec);
        return this;
    }

    /** Sets the observed state of a resource. */
    public FakePlanContext saw(Address address, Observed found) {
        seen.put(address, found);
        return this;
    }

    /** Adds a planned change. */
    public FakePlanContext changes(Change change) {
        changes.put(change.address(), change);
        return this;
    }

    /** Marks a resource as one whose change was interrupted in an earlier apply. */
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
