package io.skep.plans.core.apply;

import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.format.StoredJson;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.core.model.ValueResolver;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlannedStep;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.core.runtime.ResourceOutputs;
import io.skep.plans.core.state.Intent;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Builds the journal entries for a plan. Immutable, except that the resource outputs it reads change during the apply.
 */
final class JournalEntries {
    private final Plan plan;
    private final ResourceOutputs facts;
    private final DeferredValues resolution;
    private final SecretDigest digests;
    private final Map<Address, Change> changes = new HashMap<>();
    private final Set<String> opening = new HashSet<>();

    JournalEntries(Plan plan, ResourceOutputs facts, ValueResolver resolving) {
        this.plan = plan;
        this.facts = facts;
        this.resolution = new DeferredValues(resolving, facts::of);
        this.digests = new SecretDigest(plan.lineage());
        plan.changes().forEach(change -> changes.put(change.address(), change));
        Map<Address, ResourceStatus> undergoing = new HashMap<>();
        for (PlannedStep step : plan.steps()) {
            boolean first = undergoing.put(step.step().address(), step.doing()) != step.doing();
            // The steps of an operation leave the resource's stored spec unchanged.
            if (first && step.doing() != ResourceStatus.SETTLED) {
                opening.add(step.id());
            }
        }
    }

    /** Returns the change to which a step belongs. */
    Change change(PlannedStep step) {
        return changes.getOrDefault(
                step.step().address(), new Change.NoOp(step.step().address()));
    }

    /** Returns whether a step is the first of a create, of an update, or of the destroy half of a replacement. */
    boolean opens(PlannedStep step) {
        boolean removed = step.doing() == ResourceStatus.REMOVING && !(change(step) instanceof Change.Replace);
        return opening.contains(step.id()) && !removed;
    }

    /** Returns the intent to journal if the step is the first of a create, update or destroy. */
    Optional<Intent> intent(PlannedStep step) {
        if (!opening.contains(step.id())) {
            return Optional.empty();
        }
        Resource wanted = plan.wanted().get(step.step().address());
        if (wanted == null || step.doing() == ResourceStatus.REMOVING) {
            Entries spec = wanted == null ? Entries.NONE : wanted.spec();
            return Optional.of(new Intent(ResourceStatus.REMOVING, false, spec, new TreeSet<>()));
        }
        boolean resumed = change(step) instanceof Change.Create create && create.resumed();
        boolean afresh = step.doing() == ResourceStatus.MAKING && !resumed;
        return Optional.of(new Intent(step.doing(), afresh, resolution.known(wanted.spec()), wanted.needs()));
    }

    /** Returns the entry to write once the last step of a resource has completed. */
    JournalEntry settled(Address address) {
        Resource wanted = plan.wanted().get(address);
        return wanted == null ? new JournalEntry.Gone(address) : new JournalEntry.Settled(reached(wanted));
    }

    /**
     * Returns the refresh results to journal before the first step: the new state of resources that need no change but
     * whose stored state is outdated, and the outputs of resources that an earlier run created but did not get to
     * record.
     */
    List<JournalEntry> refreshed(State state, Map<Address, Observed> seen, StoredJson form) {
        List<JournalEntry> entries = new ArrayList<>();
        for (ResourceState old : state.resources().values()) {
            if (old.progress() == ResourceStatus.MAKING && seen.get(old.address()) instanceof Observed.Present) {
                untold(old).ifPresent(entries::add);
            }
        }
        for (Resource wanted : plan.wanted().values()) {
            ResourceState old = state.resources().get(wanted.address());
            if (old != null
                    && seen.get(wanted.address()) instanceof Observed.Present
                    && changes.get(wanted.address()) instanceof Change.NoOp) {
                ResourceState now = reached(wanted);
                if (!now.equals(old) && !form.text(now).equals(form.text(old))) {
                    entries.add(new JournalEntry.Settled(now));
                }
            }
        }
        return entries;
    }

    /** Returns an entry with the topology's currently known outputs, or nothing if they equal the stored ones. */
    List<JournalEntry> outputs(State state) {
        TreeMap<String, Value> outputs = new TreeMap<>();
        plan.outputs().forEach((name, value) -> {
            Value known = resolution.known(value);
            if (!(known instanceof Value.Later)) {
                outputs.put(name, known);
            }
        });
        boolean same = digests.same(new Entries(state.outputs()), new Entries(outputs));
        return same ? List.of() : List.of(new JournalEntry.Outputs(outputs));
    }

    /**
     * Returns an entry for outputs that the refresh found but the state is missing. This run's steps rely on them and
     * may remove the only way to find them again: a manager whose join was never recorded may end up as the last
     * manager.
     */
    private Optional<JournalEntry> untold(ResourceState begun) {
        TreeMap<String, Value> found = new TreeMap<>(facts.of(begun.address()).entries());
        found.keySet().removeAll(begun.outputs().entries().keySet());
        return found.isEmpty()
                ? Optional.empty()
                : Optional.of(new JournalEntry.Done(begun.address() + "/look", begun.address(), new Entries(found)));
    }

    private ResourceState reached(Resource wanted) {
        Address address = wanted.address();
        return ResourceState.settled(address, resolution.known(wanted.spec()), facts.of(address), wanted.needs());
    }
}
