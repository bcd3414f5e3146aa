package io.skep.swarm.manager;

import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Address;

/** A step that changes the swarm or a node through any manager. It excludes other steps on the same resource. */
public interface ClusterStep extends Step.OnResource {

    /** A step that works on one host, and so excludes other steps on that host. */
    interface OnHost extends Step {
        default Address host() {
            return address().host();
        }

        @Override
        default Address target() {
            return host();
        }
    }
}
