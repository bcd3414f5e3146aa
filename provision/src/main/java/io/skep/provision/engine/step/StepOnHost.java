package io.skep.provision.engine.step;

import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Address;

/** A step that changes the host of its resource, so that no other step runs there meanwhile. */
public interface StepOnHost extends Step {
    @Override
    default Address target() {
        return address().host();
    }

    @Override
    default boolean changesOnlyItsHost() {
        return true;
    }
}
