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

/** What is written into the journal for a plan, and when. Immutable but for what the facts learn. */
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
            // An operation leaves its resource as it is recorded.
            if (first && step.doing() != ResourceStatus.SETTLED) {
                opening.add(step.id());
            }
        }
    }

    /** The change a step belongs to. */
    Change change(PlannedStep step) {
        return changes.getOrDefault(
                step.step().address(), new Change.NoOp(step.step().address()));
    }

    /** Whether a step is the first of making or changing a resource, or of removing one that is made anew. */
    boolean opens(PlannedStep step) {
        boolean removed = step.doing() == ResourceStatus.REMOVING && !(change(step) instanceof Change.Replace);
        return opening.contains(step.id()) && !removed;
    }

    /** What is intended, on the first step of a resource's making, changing or removing. */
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

    /** What is recorded once the last step of a resource is done. */
    JournalEntry settled(Address address) {
        Resource wanted = plan.wanted().get(address);
        return wanted == null ? new JournalEntry.Gone(address) : new JournalEntry.Settled(reached(wanted));
    }

    /**
     * What the looks found that is written down before any step: the records of resources that need no change, where they are no longer as things
     * are, and what an earlier run made and could not tell of.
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

    /** The topology's outputs as far as they are known now, where they are not the recorded ones. */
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

    /** Steps of this run rely on it, and may take away the only way to find it again: a manager that joined unrecorded may be left as the last. */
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
