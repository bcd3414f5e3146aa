package io.skep.swarm.node.model;

/** Why a node is drained. Determines the advice that is shown when the drain fails. */
public enum DrainReason {
    /** An apply changes the node's engine, and the node accepts tasks again afterward. */
    ENGINE(
            ". The upgrade has stopped. Fix the problem, or revert the change in the topology",
            ". The upgrade has stopped. Add capacity for an extra task, or set upgrade { surge = \"none\" } in the swarm"
                    + " block"),
    /** The user requested the drain. */
    DRAIN(
            ". Fix the problem, or run `skep activate` to put the node back in service",
            ". Add capacity for an extra task, or run `skep drain` with -surge=none to stop the node's tasks first");

    private final String timeoutAdvice;
    private final String capacityAdvice;

    DrainReason(String timeoutAdvice, String capacityAdvice) {
        this.timeoutAdvice = timeoutAdvice;
        this.capacityAdvice = capacityAdvice;
    }

    /** Returns the advice to append to a message when tasks do not start on other nodes. */
    public String timeoutAdvice() {
        return timeoutAdvice;
    }

    /** Returns the advice to append to a message when no node can run an extra task. */
    public String capacityAdvice() {
        return capacityAdvice;
    }
}
