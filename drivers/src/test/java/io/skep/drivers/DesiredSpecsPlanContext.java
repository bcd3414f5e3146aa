package io.skep.drivers;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** A plan context that has only the desired specs. */
public record DesiredSpecsPlanContext(SortedMap<Address, Entries> specs) implements PlanContext {

    public static DesiredSpecsPlanContext empty() {
        return new DesiredSpecsPlanContext(new TreeMap<>());
    }

    public DesiredSpecsPlanContext with(Address address, Entries spec) {
        TreeMap<Address, Entries> copy = new TreeMap<>(specs);
        copy.put(address, spec);
        return new DesiredSpecsPlanContext(copy);
    }

    @Override
    public SortedSet<Address> desiredAddresses(String kind) {
        TreeSet<Address> desired = new TreeSet<>(specs.keySet());
        desired.removeIf(address -> !address.kind().equals(kind));
        return desired;
    }

    @Override
    public Optional<Entries> spec(Address address) {
        return Optional.ofNullable(specs.get(address));
    }

    @Override
    public Observed observed(Address address) {
        return new Observed.Absent();
    }

    @Override
    public Change change(Address address) {
        return new Change.NoOp(address);
    }
}
