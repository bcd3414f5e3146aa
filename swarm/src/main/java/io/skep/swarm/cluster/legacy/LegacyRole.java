package io.skep.swarm.cluster.legacy;

import java.util.Locale;

/** A role of a host in a legacy swarm. Each role runs as a container with the name that docker-machine uses. */
public enum LegacyRole {
    /** Schedules containers and serves the Docker API for all engines in the cluster. */
    MANAGER("swarm-agent-master", "manage"),

    /** Registers its engine with the discovery service. */
    AGENT("swarm-agent", "join");

    private final String containerName;
    private final String command;

    LegacyRole(String containerName, String command) {
        this.containerName = containerName;
        this.command = command;
    }

    /** Returns the name of the role's container. */
    public String containerName() {
        return containerName;
    }

    /** Returns the Swarm subcommand that the container runs. */
    String command() {
        return command;
    }

    /** Returns the role's keyword in a topology: {@code manager} or {@code agent}. */
    public String keyword() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the name of the output that holds the container's ID. */
    String idOutput() {
        return keyword() + "_id";
    }
}
