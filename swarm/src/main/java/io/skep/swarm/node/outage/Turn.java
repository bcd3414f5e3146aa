package io.skep.swarm.node.outage;

import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.resource.Address;

/**
 * One node's turn in a rolling change: the steps during which the node is out of service, or changes its role in the
 * swarm. The rules in this package order whole turns, so that too many nodes are never down at once.
 *
 * <p>For example, the turn of a worker whose engine is upgraded consists of: record the services' replica counts, drain
 * the node, upgrade the engine, wait for the node, and activate it.
 *
 * @param first the step that begins the turn
 * @param last the step after which the next node may begin its turn
 */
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
        REMOVAL,
        /** A command drains the node or powers its host off, and it stays so. */
        SHUTDOWN
    }

    Turn withKind(Kind other) {
        return new Turn(node, other, first, last);
    }
}
