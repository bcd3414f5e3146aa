package io.skep.plans.core.refresh;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import java.util.List;
import java.util.SortedMap;

/**
 * The result of refreshing every resource in the state.
 *
 * @param observed the observed state of each resource
 * @param drift the differences from the stored state, each an update from the stored to the observed values or a delete
 * @param context a context for further reads
 */
public record RefreshResult(SortedMap<Address, Observed> observed, List<Change> drift, ReadContext context) {
    public RefreshResult {
        drift = List.copyOf(drift);
    }
}
