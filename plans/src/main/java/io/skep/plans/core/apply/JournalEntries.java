package io.skep.plans.core.apply;

import io.skep.plans.apply.ReleaseOrigin;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.format.StoredJson;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.core.model.secret.ValueResolver;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.graph.PlannedStep;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.core.runtime.ResourceOutputs;
import io.skep.plans.core.state.Intent;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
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
    private final ResourceOutputs resourceOutputs;
    private final DeferredValues deferredValues;
    private final SecretDigest digests;
    private final Map<Address, Change> changes = new HashMap<>();
    private final Set<String> firstStepIds = new HashSet<>();

    JournalEntries(Plan plan, ResourceOutputs resourceOutputs, ValueResolver resolver) {
        this.plan = plan;
        this.resourceOutputs = resourceOutputs;
        this.deferredValues = new DeferredValues(resolver, resourceOutputs::get);
        this.digests = new SecretDigest(plan.lineage());
        plan.changes().forEach(change -> changes.put(change.address(), change));
        Map<Address, ResourceStatus> statusByAddress = new HashMap<>();
        for (PlannedStep step : plan.steps()) {
            boolean first = statusByAddress.put(step.step().address(), step.status()) != step.status();
            // Steps with the status SETTLED come from a command, prepare a change, or are for a held resource. They
            // do not start a change to the resource.
            if (first && step.status() != ResourceStatus.SETTLED) {
                firstStepIds.add(step.id());
            }
        }
    }

    /** Returns the change to which a step belongs. */
    Change change(PlannedStep step) {
        return changes.getOrDefault(
                step.step().address(), new Change.NoOp(step.step().address()));
    }

    /** Returns whether a step is the first of a create, of an update, or of the destroy half of a replacement. */
    boolean startsChange(PlannedStep step) {
        boolean isPlainDelete = step.status() == ResourceStatus.REMOVING && !(change(step) instanceof Change.Replace);
        return firstStepIds.contains(step.id()) && !isPlainDelete;
    }

    /** Returns the intent to journal if the step is the first of a create, update or destroy. */
    Optional<Intent> intent(PlannedStep step) {
        if (!firstStepIds.contains(step.id())) {
            return Optional.empty();
        }
        Resource desired = plan.desired().get(step.step().address());
        if (desired == null || step.status() == ResourceStatus.REMOVING) {
            Entries spec = desired == null ? Entries.NONE : desired.spec();
            return Optional.of(new Intent(ResourceStatus.REMOVING, false, spec, new TreeSet<>()));
        }
        boolean resumed = change(step) instanceof Change.Create create && create.resumed();
        boolean fromScratch = step.status() == ResourceStatus.CREATING && !resumed;
        return Optional.of(new Intent(
                step.status(), fromScratch, deferredValues.resolveKnown(desired.spec()), desired.dependencies()));
    }

    /** Returns the entry to write once the last step of a resource has completed. */
    JournalEntry completionEntry(Address address) {
        Resource desired = plan.desired().get(address);
        return desired == null ? new JournalEntry.Gone(address) : new JournalEntry.Settled(finalState(desired));
    }

    /**
     * Returns the refresh results to journal before the first step. There are two kinds: updates for resources that
     * need no change but whose stored values are outdated, and the outputs of resources that an earlier run created but
     * did not record before it ended.
     */
    List<JournalEntry> refreshEntries(State state, Map<Address, Observed> observed, StoredJson json) {
        List<JournalEntry> entries = new ArrayList<>();
        for (ResourceState stored : state.resources().values()) {
            if (stored.status() == ResourceStatus.CREATING
                    && observed.get(stored.address()) instanceof Observed.Present) {
                unrecordedOutputs(stored).ifPresent(entries::add);
            }
        }
        for (Resource desired : plan.desired().values()) {
            ResourceState stored = state.resources().get(desired.address());
            if (stored != null
                    && !Kinds.isPassive(desired.address().kind())
                    && observed.get(desired.address()) instanceof Observed.Present
                    && changes.get(desired.address()) instanceof Change.NoOp) {
                ResourceState current = finalState(desired);
                if (!current.equals(stored) && !json.toJson(current).equals(json.toJson(stored))) {
                    entries.add(new JournalEntry.Settled(current));
                }
            }
        }
        entries.addAll(passiveEntries(state, json));
        return entries;
    }

    /**
     * Returns the entries by which the state follows the topology's provider configurations and data sources. One that is no
     * longer declared stays for as long as another resource needs it.
     */
    List<JournalEntry> passiveEntries(State state, StoredJson json) {
        List<JournalEntry> entries = new ArrayList<>();
        Set<Address> dropped = new TreeSet<>();
        for (Change change : plan.changes()) {
            Address address = change.address();
            if (!Kinds.isPassive(address.kind()) || !(change instanceof Change.NoOp)) {
                continue;
            }
            Resource desired = plan.desired().get(address);
            Optional<String> stored = state.resource(address).map(json::toJson);
            if (desired == null) {
                stored.ifPresent(_ -> dropped.add(address));
            } else if (!stored.equals(Optional.of(json.toJson(finalState(desired))))) {
                entries.add(new JournalEntry.Settled(finalState(desired)));
            }
        }
        state.resources().values().stream()
                .filter(resource -> !Kinds.isPassive(resource.address().kind()))
                .forEach(resource -> dropped.removeAll(resource.dependencies()));
        dropped.forEach(address -> entries.add(new JournalEntry.Gone(address)));
        return entries;
    }

    /** Returns the entries that begin the plan's releases. They share the write of the first step. */
    List<JournalEntry> releaseEntries(ReleaseOrigin origin) {
        return plan.releases().entrySet().stream()
                .<JournalEntry>map(planned -> new JournalEntry.Released(
                        planned.getKey(), planned.getValue().withOrigin(origin)))
                .toList();
    }

    /** Returns an entry with the topology's currently known outputs, or nothing if they equal the stored ones. */
    List<JournalEntry> outputEntries(State state) {
        TreeMap<String, Value> outputs = new TreeMap<>();
        plan.outputs().forEach((name, value) -> {
            Value known = deferredValues.resolveKnown(value);
            if (!(known instanceof Value.Later)) {
                outputs.put(name, known);
            }
        });
        boolean unchanged = digests.isSameWhenStored(new Entries(state.outputs()), new Entries(outputs));
        return unchanged ? List.of() : List.of(new JournalEntry.Outputs(outputs));
    }

    /**
     * Returns an entry for outputs that the refresh found but the state is missing. They must be stored before any step
     * runs, because a step may remove the only way to find them again. For example, a manager whose join was never
     * recorded may be the only manager left after this apply.
     */
    private Optional<JournalEntry> unrecordedOutputs(ResourceState pending) {
        TreeMap<String, Value> newOutputs =
                new TreeMap<>(resourceOutputs.get(pending.address()).entries());
        newOutputs.keySet().removeAll(pending.outputs().entries().keySet());
        return newOutputs.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new JournalEntry.Done(pending.address() + "/look", pending.address(), new Entries(newOutputs)));
    }

    private ResourceState finalState(Resource desired) {
        Address address = desired.address();
        return ResourceState.settled(
                address,
                deferredValues.resolveKnown(desired.spec()),
                resourceOutputs.get(address),
                desired.dependencies());
    }
}
