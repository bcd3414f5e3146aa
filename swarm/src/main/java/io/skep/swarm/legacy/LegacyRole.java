package io.skep.swarm.legacy;

import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** What a host may be in a legacy swarm; each is a container with the name that docker-machine gave it. */
public enum LegacyRole {
    /** It schedules containers and answers for all engines of the pool. */
    MANAGER("swarm-agent-master", "manage"),

    /** It tells the discovery that its engine is in the pool. */
    AGENT("swarm-agent", "join");

    private final String container;
    private final String command;

    LegacyRole(String container, String command) {
        this.container = container;
        this.command = command;
    }

    /** The name of its container. */
    public String container() {
        return container;
    }

    /** What the image is told to do. */
    String command() {
        return command;
    }

    /** The word in a topology: {@code manager agent}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The output that holds its container's id. */
    String output() {
        return word() + "_id";
    }

    /** What a spec asks of a host, the manager first. */
    static List<LegacyRole> of(Entries spec) {
        List<LegacyRole> parts = new ArrayList<>();
        boolean manager = Values.textOf(spec, LegacySchema.ROLE)
                .filter(MANAGER.word()::equals)
                .isPresent();
        if (manager) {
            parts.add(MANAGER);
        }
        if (!manager || Values.boolOf(spec, LegacySchema.AGENT).orElse(true)) {
            parts.add(AGENT);
        }
        return parts;
    }
}
