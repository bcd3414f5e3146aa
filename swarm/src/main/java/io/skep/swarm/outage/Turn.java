package io.skep.swarm.outage;

import io.skep.plans.core.model.StepGraph.Node;
import io.skep.plans.resource.Address;

/** The steps, from the first to the last, during which one node is out of service or changes its part in the swarm. */
record Turn(Address node, Kind kind, Node first, Node last) {

    enum Kind {
        /** A node that is out of service, or not in the state, is brought back. That takes nothing away. */
        RECOVERY,
        /** The node's engine or machine restarts, with or without a drain. */
        RESTART,
        /** The node leaves the swarm and joins it again. */
        REPLACEMENT,
        /** The node becomes a manager. */
        ADDITION,
        /** The node leaves the swarm, or stops being a manager. */
        REMOVAL
    }

    Turn as(Kind other) {
        return new Turn(node, other, first, last);
    }
}
