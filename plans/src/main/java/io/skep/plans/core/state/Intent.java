package io.skep.plans.core.state;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The change that is about to be made to a resource. It is written to the journal before the change starts.
 *
 * @param status the status of the resource while the change is in progress
 * @param newInstance whether the result is unrelated to any previous instance, so that previous outputs are discarded
 * @param spec the desired configuration, or the stored one if the resource is being destroyed
 * @param dependencies the resources that it depends on
 */
public record Intent(
        @JsonProperty("progress") ResourceStatus status,
        @JsonProperty("afresh") boolean newInstance,
        Entries spec,
        @JsonProperty("needs") SortedSet<Address> dependencies) {
    public Intent {
        dependencies = Collections.unmodifiableSortedSet(new TreeSet<>(dependencies));
    }
}
