package io.skep.provision.engine;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** A {@link PlanContext} that contains only what a test adds to it. */
public final class StubPlanContext implements PlanContext {

    private final TreeMap<Address, Observed> observed = new TreeMap<>();
    private final TreeMap<Address, Change> changes = new TreeMap<>();
    private final TreeSet<Address> begun = new TreeSet<>();
    private Optional<Record> survey = Optional.empty();

    public StubPlanContext withSurvey(Record result) {
        survey = Optional.of(result);
        return this;
    }

    public StubPlanContext withObserved(Address address, Observed state) {
        observed.put(address, state);
        return this;
    }

    StubPlanContext withChange(Change change) {
        changes.put(change.address(), change);
        return this;
    }

    StubPlanContext withInterrupted(Address address) {
        begun.add(address);
        return this;
    }

    @Override
    public <T extends Record> Optional<T> survey(Class<T> type) {
        return survey.filter(type::isInstance).map(type::cast);
    }

    @Override
    public boolean isPending(Address address) {
        return begun.contains(address);
    }

    @Override
    public SortedSet<Address> desiredAddresses(String kind) {
        return new TreeSet<>();
    }

    @Override
    public Optional<Entries> spec(Address address) {
        return Optional.empty();
    }

    @Override
    public Observed observed(Address address) {
        return observed.getOrDefault(address, new Observed.Absent());
    }

    @Override
    public Change change(Address address) {
        return changes.getOrDefault(address, new Change.NoOp(address));
    }
}
