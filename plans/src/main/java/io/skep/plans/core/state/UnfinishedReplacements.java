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
     * Returns the journal entries that make each old object current again. What happens to a half-created successor
     * depends on its kind:
     *
     * <ul>
     *   <li>A provider cannot resume a create, so whatever it may have left behind is deposed.
     *   <li>One of skep's own resources stays current. The next plan resumes its creation, and finds the old object by
     *       its name.
     * </ul>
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
