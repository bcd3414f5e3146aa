package io.skep.swarm.engineapi.document;

import io.skep.plans.core.model.Step;

/** A step that acts on one object of the swarm, through any manager. */
public interface ObjectStep extends Step.OnResource {

    /** Returns the object's name in Docker. */
    default String dockerName() {
        return ObjectNames.dockerName(address());
    }
}
