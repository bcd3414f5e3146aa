package io.skep.plans.core.plan;

import io.skep.plans.core.diff.PlanInputs;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/** What apply writes down before its first step: what is taken up, and what was seen where only that is asked for. */
record StateUpdates(PlanInputs situation, SortedSet<Address> selected) {

    /** What is taken up, each under the change the plan makes of it. */
    List<JournalEntry> imports(SortedMap<Address, Change> changes) {
        List<JournalEntry> notes = new ArrayList<>();
        situation.wanted().forEach((address, resource) -> {
            if (situation.imported(address).isPresent() && selected.contains(address)) {
                boolean settled = changes.get(address) instanceof Change.NoOp;
                notes.add(new JournalEntry.Settled(new ResourceState(
                        address,
                        resource.spec(),
                        situation.outputs(address),
                        resource.needs(),
                        settled ? ResourceStatus.SETTLED : ResourceStatus.CHANGING,
                        0)));
            }
        });
        return notes;
    }

    /** The old ones whose new ones are made before they are removed: what stands on them stands on their new address. */
    List<JournalEntry> setAside(SortedMap<Address, Change> changes) {
        List<JournalEntry> notes = new ArrayList<>();
        changes.forEach((address, change) -> {
            if (change instanceof Change.Replace replace && replace.createFirst() && selected.contains(address)) {
                found(address, replace).ifPresent(notes::add);
                notes.add(new JournalEntry.Moved(address, situation.former(address)));
            }
        });
        return notes;
    }

    /** One that is ours by its marks alone has no record that could be moved. */
    private Optional<JournalEntry> found(Address address, Change.Replace replace) {
        return situation
                .wanted(address)
                .filter(_ -> situation.recorded(address).isEmpty()
                        && situation.imported(address).isEmpty())
                .map(resource -> new JournalEntry.Settled(
                        ResourceState.settled(address, replace.before(), situation.outputs(address), resource.needs())));
    }

    /** What is taken up as it is. */
    List<JournalEntry> importsAsSeen() {
        List<JournalEntry> notes = new ArrayList<>();
        situation.wanted().forEach((address, resource) -> {
            if (selected.contains(address)
                    && situation.imported(address).isPresent()
                    && situation.seen(address) instanceof Observed.Present(Entries values, Entries outputs)) {
                Entries spec = asSeen(resource, values);
                notes.add(new JournalEntry.Settled(ResourceState.settled(address, spec, outputs, resource.needs())));
            }
        });
        return notes;
    }

    private Entries asSeen(Resource resource, Entries values) {
        List<Difference> differences = situation
                .differ()
                .differences(situation.types().of(resource.address()).schema(), resource.spec(), Entries.NONE, values);
        return ObservedOverlay.over(resource.spec(), differences, values, false);
    }

    /** What was seen of everything recorded, where it is not as recorded. */
    List<JournalEntry> refreshed(List<Change> drift) {
        Map<Address, List<Difference>> differences = new HashMap<>();
        drift.forEach(change -> differences.put(
                change.address(), change instanceof Change.Update update ? update.differences() : List.of()));
        List<JournalEntry> notes = new ArrayList<>();
        for (ResourceState recorded : situation.state().resources().values()) {
            if (!recorded.pending() && selected.contains(recorded.address())) {
                refreshed(recorded, differences.getOrDefault(recorded.address(), List.of()))
                        .ifPresent(notes::add);
            }
        }
        return notes;
    }

    private Optional<JournalEntry> refreshed(ResourceState recorded, List<Difference> differences) {
        Address address = recorded.address();
        return switch (situation.seen(address)) {
            case Observed.Present(Entries values, Entries outputs) -> {
                Entries known = recorded.outputs().overlaidWith(outputs);
                yield differences.isEmpty() && known.equals(recorded.outputs())
                        ? Optional.empty()
                        : Optional.of(new JournalEntry.Settled(ResourceState.settled(
                                address,
                                ObservedOverlay.over(recorded.spec(), differences, values, true),
                                known,
                                recorded.needs())));
            }
            case Observed.Absent(String left) ->
                left.isEmpty() ? Optional.of(new JournalEntry.Gone(address)) : Optional.empty();
            case Observed.Foreign _, Observed.Unreachable _ -> Optional.empty();
        };
    }
}
