package io.skep.cli.simulation;

/**
 * The known ways in which a simulated swarm differs from a real one. A simulated rehearsal reports them, the driver's page
 * lists them, and the swarm's contract test asserts both sides of each.
 */
public enum SimulatorDifference {
    NO_CONTAINERS("No container runs: images, commands, health checks, mounts and data are not tried."),
    NO_TIME("Nothing takes time: an update ignores its delay and monitor period, and tasks have no timestamps."),
    NO_ADDRESSES("Tasks take no addresses, so a subnet never fills up, and no published port is chosen automatically."),
    NO_PLUGINS("Every node has every plugin and generic resource."),
    FIXED_TIES("Of equally good nodes, a task always gets the same one. A real swarm chooses at random."),
    FEWER_CHECKS("Some invalid settings that a real swarm refuses are accepted, such as a malformed image name."),
    SHORT_JOB_HISTORY("A job's oldest failed tasks are deleted, as a service's are. A real swarm keeps them all.");

    private final String description;

    SimulatorDifference(String description) {
        this.description = description;
    }

    public String description() {
        return description;
    }
}
