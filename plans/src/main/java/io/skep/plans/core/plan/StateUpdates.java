package io.skep.plans.core.plan;

import io.skep.plans.core.diff.Drift;
import io.skep.plans.core.diff.ObservedOverlay;
import io.skep.plans.core.diff.PlanInputs;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.IgnoredParts;
import io.skep.plans.core.model.Lifecycle.SkipDestroy;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.core.model.secret.MountedFiles;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value.Entries;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * Builds the journal entries that apply writes before its first step: imports, deposed instances and the results of a
 * refresh-only plan.
 */
record StateUpdates(PlanInputs inputs, SortedSet<Address> selected) {

    /** Returns an entry for each import, marked as pending if the plan also changes the resource. */
    List<JournalEntry> importEntries(SortedMap<Address, Change> changes) {
        List<JournalEntry> entries = new ArrayList<>();
        inputs.desired().forEach((address, resource) -> {
            if (inputs.importId(address).isPresent() && selected.contains(address)) {
                boolean settled = changes.get(address) instanceof Change.NoOp;
                entries.add(new JournalEntry.Settled(new ResourceState(
                        address,
                        importedSpec(resource),
                        inputs.outputs(address),
                        resource.dependencies(),
                        settled ? ResourceStatus.SETTLED : ResourceStatus.CHANGING,
                        /* pendingSerial= */ 0)));
            }
        });
        return entries;
    }

    /**
     * Returns an entry for each unchanged resource whose {@code destroy = false} was added or removed. The state must
     * have this {@link SkipDestroy} mark before the user deletes the block, or the object would be destroyed.
     */
    List<JournalEntry> skipDestroyEntries(SortedMap<Address, Change> changes) {
        List<JournalEntry> entries = new ArrayList<>();
        inputs.desired()
                .forEach((address, desired) -> inputs.stored(address)
                        .filter(stored -> changes.get(address) instanceof Change.NoOp
                                && SkipDestroy.isIn(address, stored.spec())
                                        != SkipDestroy.isIn(address, desired.spec()))
                        .ifPresent(_ -> entries.add(new JournalEntry.Settled(ResourceState.settled(
                                address, desired.spec(), inputs.outputs(address), desired.dependencies())))));
        return entries;
    }

    /**
     * Returns an entry for each unchanged resource whose content is ignored from now on. The state must say so before the user
     * deletes the block, or what others have written would be discarded.
     */
    List<JournalEntry> ignoredContentEntries(SortedMap<Address, Change> changes) {
        List<JournalEntry> entries = new ArrayList<>();
        for (ResourceState stored : inputs.state().resources().values()) {
            if (changes.get(stored.address()) instanceof Change.NoOp
                    && !stored.isPending()
                    && inputs.observed(stored.address()) instanceof Observed.Present(var _, Entries outputs)
                    && ignoresContent(outputs)
                    && !ignoresContent(stored.outputs())) {
                entries.add(new JournalEntry.Settled(ResourceState.settled(
                        stored.address(),
                        stored.spec(),
                        stored.outputs().with(IgnoredParts.OUTPUT, outputs.get(IgnoredParts.OUTPUT)),
                        stored.dependencies())));
            }
        }
        return entries;
    }

    private static boolean ignoresContent(Entries outputs) {
        return OpaqueValues.texts(outputs.get(IgnoredParts.OUTPUT))
                .anyMatch(field -> field.equals("content") || field.equals(IgnoredParts.ALL));
    }

    /** Returns an entry for each unchanged mounted file that has become public, so that its next edit shows the old lines. */
    List<JournalEntry> publishedFileEntries(SortedMap<Address, Change> changes) {
        return inputs.desired().values().stream()
                .filter(desired -> MountedFiles.pathIn(inputs.storedSpec(desired.address()))
                                .isPresent()
                        && MountedFiles.hasClearContent(desired.spec())
                        && changes.get(desired.address()) instanceof Change.NoOp
                        && inputs.observed(desired.address()) instanceof Observed.Present)
                .<JournalEntry>map(desired -> new JournalEntry.Settled(ResourceState.settled(
                        desired.address(), desired.spec(), inputs.outputs(desired.address()), desired.dependencies())))
                .toList();
    }

    /**
     * Returns the spec to store for an imported resource, which is normally its desired spec. skep connects to a host
     * with its stored spec, so that spec must not hold unknown values, such as the address of a VM that this plan
     * changes. Such a host is stored with its observed values instead.
     */
    private Entries importedSpec(Resource resource) {
        return resource.address().is(Kinds.HOST)
                        && OpaqueValues.containsUnknown(resource.spec())
                        && inputs.observed(resource.address()) instanceof Observed.Present(Entries values, var _)
                ? observedSpec(resource, values)
                : resource.spec();
    }

    /**
     * Returns the entries that depose the old instances of create-before-destroy replacements. Their dependents then
     * refer to the deposed address.
     */
    List<JournalEntry> deposalEntries(SortedMap<Address, Change> changes) {
        List<JournalEntry> entries = new ArrayList<>();
        changes.forEach((address, change) -> {
            if (change instanceof Change.Replace replace
                    && replace.createBeforeDestroy()
                    && selected.contains(address)) {
                entryIfUntracked(address, replace).ifPresent(entries::add);
                entries.add(new JournalEntry.Moved(address, inputs.nextDeposedAddress(address)));
            }
        });
        return entries;
    }

    /**
     * Returns an entry that adds a resource to the state if the refresh found it by its labels only. It must be in the
     * state before it can be deposed.
     */
    private Optional<JournalEntry> entryIfUntracked(Address address, Change.Replace replace) {
        return inputs.desired(address)
                .filter(_ -> inputs.stored(address).isEmpty()
                        && inputs.importId(address).isEmpty())
                .map(resource -> new JournalEntry.Settled(ResourceState.settled(
                        address, replace.before(), inputs.outputs(address), resource.dependencies())));
    }

    /**
     * Returns the entries of an import-only plan. Each imported resource is stored with its observed values as its
     * spec, except that a provider's resource keeps its desired spec. Provider configurations and data sources that are
     * not in the state yet are stored too, because an imported resource may need them.
     */
    List<JournalEntry> observedImportEntries() {
        List<JournalEntry> entries = new ArrayList<>();
        inputs.desired().forEach((address, resource) -> {
            if (selected.contains(address)
                    && (inputs.importId(address).isPresent()
                            || (Kinds.isPassive(address.kind())
                                    && inputs.stored(address).isEmpty()))
                    && inputs.observed(address) instanceof Observed.Present(Entries values, Entries outputs)) {
                Entries spec = Kinds.isFromProvider(address.kind()) ? resource.spec() : observedSpec(resource, values);
                entries.add(new JournalEntry.Settled(
                        ResourceState.settled(address, spec, outputs, resource.dependencies())));
            }
        });
        return entries;
    }

    private Entries observedSpec(Resource resource, Entries values) {
        List<Difference> differences = inputs.differ()
                .differences(inputs.types().of(resource.address()).schema(), resource.spec(), Entries.NONE, values);
        return ObservedOverlay.apply(resource.spec(), differences, values, /* observedIsAfter= */ false);
    }

    /** Returns an entry for each stored resource whose observed state differs from the stored one. */
    List<JournalEntry> refreshEntries(List<Change> drift) {
        Map<Address, List<Difference>> differences = new HashMap<>();
        drift.forEach(change -> differences.put(
                change.address(), change instanceof Change.Update update ? update.differences() : List.of()));
        List<JournalEntry> entries = new ArrayList<>();
        for (ResourceState stored : inputs.state().resources().values()) {
            if (!stored.isPending() && selected.contains(stored.address())) {
                // A provider's object is in the outputs, and its spec stays what the topology said.
                refreshEntry(
                                stored,
                                Kinds.isFromProvider(stored.address().kind())
                                        ? List.of()
                                        : differences.getOrDefault(stored.address(), List.of()))
                        .ifPresent(entries::add);
            }
        }
        return entries;
    }

    private Optional<JournalEntry> refreshEntry(ResourceState stored, List<Difference> differences) {
        Address address = stored.address();
        return switch (inputs.observed(address)) {
            case Observed.Present(Entries values, Entries outputs) -> {
                // The stored outputs are what tells skep's own changes from drift, so they stay as long as those do.
                Entries mergedOutputs = !Kinds.isFromProvider(address.kind()) && Drift.hasOwnChanges(inputs, stored)
                        ? stored.outputs()
                        : stored.outputs().overlaidWith(outputs);
                yield differences.isEmpty() && mergedOutputs.equals(stored.outputs())
                        ? Optional.empty()
                        : Optional.of(new JournalEntry.Settled(ResourceState.settled(
                                address,
                                ObservedOverlay.apply(stored.spec(), differences, values, /* observedIsAfter= */ true),
                                mergedOutputs,
                                stored.dependencies())));
            }
            // A missing resource stays in the state while it has leftovers, so that a destroy can still remove them.
            case Observed.Absent(String leftovers) ->
                leftovers.isEmpty() ? Optional.of(new JournalEntry.Gone(address)) : Optional.empty();
            case Observed.Foreign _, Observed.Unreachable _ -> Optional.empty();
        };
    }
}
