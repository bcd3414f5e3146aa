package io.skep.plans.core.plan;

import io.skep.plans.core.diff.PlanInputs;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The rest of the plan, for types and rules: the specs are of what is wanted, the changes of what is selected. What no target selects
 * stays as it is recorded. Used by one thread.
 */
final class DefaultPlanContext implements PlanContext {
    private final PlanInputs situation;
    private final Map<Address, Entries> specs;
    private final Map<Address, Change> changes;
    private final SortedSet<Address> addresses;
    /** By kind, once somebody asked: types ask for each of their resources. */
    private final Map<String, SortedSet<Address>> wanted = new HashMap<>();

    DefaultPlanContext(PlanInputs situation, Map<Address, Entries> specs, SortedMap<Address, Change> changes) {
        this.situation = situation;
        this.specs = specs;
        this.changes = new HashMap<>(changes);
        this.addresses = situation.addresses();
    }

    @Override
    public SortedSet<Address> wanted(String kind) {
        return wanted.computeIfAbsent(kind, this::wantedOf);
    }

    private SortedSet<Address> wantedOf(String kind) {
        TreeSet<Address> all = new TreeSet<>(addresses.subSet(Address.before(kind), Address.behind(kind)));
        all.removeIf(address -> !stays(address));
        return Collections.unmodifiableSortedSet(all);
    }

    private boolean stays(Address address) {
        return changes.containsKey(address)
                ? specs.containsKey(address)
                : situation.seen(address) instanceof Observed.Present;
    }

    @Override
    public Optional<Entries> spec(Address address) {
        return changes.containsKey(address)
                ? Optional.ofNullable(specs.get(address))
                : situation.recorded(address).map(ResourceState::spec);
    }

    @Override
    public Optional<String> place(Address address) {
        return situation.wanted(address).map(Resource::place).filter(place -> !place.isEmpty());
    }

    @Override
    public Observed seen(Address address) {
        return situation.seen(address);
    }

    @Override
    public boolean begun(Address address) {
        return situation.recorded(address).filter(ResourceState::pending).isPresent();
    }

    @Override
    public Change change(Address address) {
        return changes.getOrDefault(address, new Change.NoOp(address));
    }
}
