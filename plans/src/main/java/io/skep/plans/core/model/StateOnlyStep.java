package io.skep.plans.core.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;

/**
 * The step of a change that needs no remote operation: it only adds the resource to the state or removes it from the
 * state.
 */
public record StateOnlyStep(
        Address address, @JsonProperty("forgotten") boolean forget) implements Step.Harmless, Step.OnResource {

    @Override
    public String title() {
        return forget ? "Remove " + address + " from the state" : "Record " + address + " in the state";
    }

    @Override
    public Entries run(ApplyContext context) {
        return Entries.NONE;
    }
}
