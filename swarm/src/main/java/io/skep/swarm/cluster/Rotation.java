package io.skep.swarm.cluster;

import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.DocumentWriter;
import io.skep.swarm.document.ObservedValues;
import io.skep.swarm.engineapi.ApiPath;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The credentials that the {@code rotate} block requires to be rotated. For each credential, a swarm label holds the
 * value it was last rotated for, and the request that rotates it also writes that label. Each value therefore causes
 * exactly one rotation, even if the step is repeated or interrupted.
 */
record Rotation(boolean authority, boolean tokens, boolean unlockKey) {

    static final String AUTHORITY = "ca";
    static final String TOKENS = "join_tokens";
    static final String UNLOCK_KEY = "unlock_key";
    static final String AFTER_JOIN = "rotate_after_join";

    private static final List<String> NAMES = List.of(AUTHORITY, TOKENS, UNLOCK_KEY);
    private static final String LABEL = "io.skep.rotated.";

    /** Returns the rotations that the spec requests and that the swarm's labels do not show as done. */
    static Rotation due(Entries wanted, JsonNode labels) {
        return new Rotation(
                due(AUTHORITY, wanted, labels), due(TOKENS, wanted, labels), due(UNLOCK_KEY, wanted, labels));
    }

    /**
     * Returns the API path for updating the swarm, with the query parameters that rotate the join tokens and the unlock
     * key if they are due.
     */
    ApiPath route() {
        ApiPath route = ApiPath.to("/swarm/update");
        if (tokens) {
            route = route.with("rotateWorkerToken", "true").with("rotateManagerToken", "true");
        }
        return unlockKey ? route.with("rotateManagerUnlockKey", "true") : route;
    }

    /** Sets the rotation labels to the values in the spec. */
    static void write(ObjectNode labels, Entries wanted) {
        for (String name : NAMES) {
            asked(wanted, name)
                    .ifPresentOrElse(value -> labels.put(LABEL + name, value), () -> labels.remove(LABEL + name));
        }
    }

    /**
     * Returns the rotation values from the swarm's labels. The CA's value is included only after every node has the new
     * root certificate.
     */
    static ObservedValues seen(JsonNode cluster) {
        JsonNode labels = cluster.path("Spec").path("Labels");
        ObservedValues seeing = new ObservedValues();
        for (String name : NAMES) {
            if (!name.equals(AUTHORITY) || !SwarmCa.changing(cluster)) {
                seeing.text(name, labels.path(LABEL + name));
            }
        }
        return seeing;
    }

    /** Changes the swarm's spec so that the swarm generates a new root certificate. */
    static void renew(ObjectNode spec) {
        ObjectNode config = DocumentWriter.inner(spec, "CAConfig");
        config.put("ForceRotate", config.path("ForceRotate").asLong(0) + 1);
    }

    private static boolean due(String name, Entries wanted, JsonNode labels) {
        return asked(wanted, name)
                .filter(value -> !value.equals(labels.path(LABEL + name).asString("")))
                .isPresent();
    }

    private static Optional<String> asked(Entries wanted, String name) {
        return Values.textOf(Values.entriesOf(wanted, "rotate"), name);
    }
}
