package io.skep.plans.core.state;

import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The change that is about to be made to a resource. It is written to the journal before the change starts.
 *
 * @param progress the status of the resource while the change is in progress
 * @param afresh whether the result is unrelated to any previous instance, so that previous outputs are discarded
 * @param spec the desired configuration, or the stored one if the resource is being destroyed
 * @param needs the resources that it depends on
 */
public record Intent(ResourceStatus progress, boolean afresh, Entries spec, SortedSet<Address> needs) {
    public Intent {
        needs = Collections.unmodifiableSortedSet(new TreeSet<>(needs));
    }
}
