package io.skep.swarm.engineapi.document;

import java.util.Locale;
import tools.jackson.databind.JsonNode;

/** How many tasks a service has, and whether they run to completion. */
public enum ServiceMode {
    REPLICATED,
    GLOBAL,
    REPLICATED_JOB,
    GLOBAL_JOB;

    /** Reads the mode of an Engine API service spec. */
    public static ServiceMode of(JsonNode spec) {
        JsonNode mode = spec.path("Mode");
        if (mode.has("ReplicatedJob")) {
            return REPLICATED_JOB;
        } else if (mode.has("GlobalJob")) {
            return GLOBAL_JOB;
        }
        return mode.has("Global") ? GLOBAL : REPLICATED;
    }

    /** Returns the mode as a topology writes it, such as {@code global-job}. */
    public String keyword() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns whether the service runs one task per node. */
    public boolean isGlobal() {
        return this == GLOBAL || this == GLOBAL_JOB;
    }

    /** Returns whether the service's tasks run to completion. */
    public boolean isJob() {
        return this == REPLICATED_JOB || this == GLOBAL_JOB;
    }
}
