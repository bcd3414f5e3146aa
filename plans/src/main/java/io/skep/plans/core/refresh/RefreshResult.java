package io.skep.plans.core.refresh;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import java.util.List;
import java.util.SortedMap;

/**
 * What a look at everything that is recorded found.
 *
 * @param seen of each recorded resource
 * @param drift how the world differs from the record: an update from the recorded to the seen values, or a delete
 * @param window through which more can be looked at
 */
public record RefreshResult(SortedMap<Address, Observed> seen, List<Change> drift, ReadContext window) {
    public RefreshResult {
        drift = List.copyOf(drift);
    }
}
