package io.skep.swarm.document;

import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Address;

/** A step that acts on one object of the swarm, through any manager. */
public interface ObjectStep extends Step {

    @Override
    default Address target() {
        return address();
    }

    /** Returns the object's name in Docker. */
    default String dockerName() {
        return ObjectNames.dockerName(address());
    }
}
