package io.skep.plans.core.state;

import io.skep.plans.core.model.Deciding;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Makes the old object of a create-before-destroy replacement the current one again if its successor was not created. Otherwise
 * the next plan would destroy it even after the edit was undone.
 */
public final class UnfinishedReplacements {
    private UnfinishedReplacements() {}

    /**
     * Returns the entries that do so. A provider's create cannot be resumed, so what it may have left is deposed instead. One of
     * skep's own kinds stays current once its create has begun: the next plan resumes that, and finds the old object by its name.
     *
     * @param kept the addresses to leave as they are
     */
    public static List<JournalEntry> undo(State state, Set<Address> kept) {
        SortedMap<Address, Address> predecessors = new TreeMap<>();
        state.resources().forEach((address, stored) -> {
            if (address.isDeposed()
                    && stored.status() != ResourceStatus.CREATING
                    && stored.status() != ResourceStatus.REMOVING) {
                predecessors.put(address.withoutDeposedSuffix(), address);
            }
        });
        predecessors.keySet().removeAll(kept);
        List<JournalEntry> entries = new ArrayList<>();
        predecessors.forEach((current, deposed) -> {
            ResourceState successor = state.resources().get(current);
            if (successor != null) {
                if (successor.status() != ResourceStatus.CREATING || !Kinds.isProviderResource(current.kind())) {
                    return;
                }
                entries.add(
                        successor.pendingSerial() > 0 || Deciding.hasObject(successor.outputs())
                                ? new JournalEntry.Moved(current, state.nextDeposedAddress(current))
                                : new JournalEntry.Gone(current));
            }
            entries.add(new JournalEntry.Moved(deposed, current));
        });
        return entries;
    }
}
