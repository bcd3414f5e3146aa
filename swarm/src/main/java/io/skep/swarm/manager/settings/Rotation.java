package io.skep.swarm.manager.settings;

import io.skep.plans.core.diff.IgnoreChanges;
import io.skep.plans.core.model.Difference;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.SwarmView;
import io.skep.swarm.engineapi.document.ObservedValues;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Which of the swarm's credentials are due for rotation. The user requests a rotation by changing a value in the {@code
 * rotate} block. A swarm label stores the last value that was applied for each credential, and the request that rotates
 * the credential also writes that label. Each new value therefore causes exactly one rotation, even if the step is
 * repeated or interrupted.
 */
public record Rotation(boolean rootCa, boolean joinTokens, boolean unlockKey) {

    public static final String ROOT_CA = "ca";
    static final String JOIN_TOKENS = "join_tokens";
    public static final String UNLOCK_KEY = "unlock_key";
    public static final String AFTER_JOIN = "rotate_after_join";

    private static final List<String> CREDENTIALS = List.of(ROOT_CA, JOIN_TOKENS, UNLOCK_KEY);
    private static final String LABEL_PREFIX = "io.skep.rotated.";

    /** Returns the rotations that the spec requests and that the swarm's labels do not show as done. */
    public static Rotation due(SwarmSpec desired, JsonNode labels) {
        return new Rotation(
                isDue(ROOT_CA, desired, labels),
                isDue(JOIN_TOKENS, desired, labels),
                isDue(UNLOCK_KEY, desired, labels));
    }

    /** Returns whether an update of the swarm gives it another root certificate. */
    public static boolean changesRootCa(List<Difference> differences) {
        return requests(ROOT_CA, differences)
                || differences.stream().anyMatch(difference -> IgnoreChanges.isWithin(difference.path(), "ca"));
    }

    public static boolean changesUnlockKey(List<Difference> differences) {
        return requests(UNLOCK_KEY, differences);
    }

    private static boolean requests(String name, List<Difference> differences) {
        return differences.stream()
                .anyMatch(difference -> difference.path().equals("rotate")
                        ? difference.after() instanceof Entries block
                                && block.entries().containsKey(name)
                        : difference.path().equals("rotate." + name)
                                && !difference.after().equals(Value.NOTHING));
    }

    /**
     * Returns the API path for updating the swarm, with the query parameters that rotate the join tokens and the unlock
     * key if they are due.
     */
    public ApiPath updatePath() {
        ApiPath path = ApiPath.to("/swarm/update");
        if (joinTokens) {
            path = path.with("rotateWorkerToken", "true").with("rotateManagerToken", "true");
        }
        return unlockKey ? path.with("rotateManagerUnlockKey", "true") : path;
    }

    /** Sets the rotation labels to the values in the spec. */
    public static void writeLabels(ObjectNode labels, SwarmSpec desired) {
        for (String name : CREDENTIALS) {
            Optional.ofNullable(desired.rotate().known().get(name))
                    .ifPresentOrElse(
                            value -> labels.put(LABEL_PREFIX + name, value), () -> labels.remove(LABEL_PREFIX + name));
        }
    }

    /**
     * Returns the rotation values from the swarm's labels. The CA's value is included only after every node has the new
     * root certificate.
     */
    public static ObservedValues observedValues(SwarmView cluster) {
        JsonNode labels = cluster.labels();
        ObservedValues values = new ObservedValues();
        for (String name : CREDENTIALS) {
            if (!name.equals(ROOT_CA) || !cluster.isRotatingRoot()) {
                values.text(name, labels.path(LABEL_PREFIX + name));
            }
        }
        return values;
    }

    /** Changes the swarm's spec so that the swarm generates a new root certificate. */
    public static void forceCaRotation(ObjectNode spec) {
        ObjectNode config = spec.withObjectProperty("CAConfig");
        config.put("ForceRotate", config.path("ForceRotate").asLong(0) + 1);
    }

    private static boolean isDue(String name, SwarmSpec desired, JsonNode labels) {
        return Optional.ofNullable(desired.rotate().known().get(name))
                .filter(value -> !value.equals(labels.path(LABEL_PREFIX + name).asString("")))
                .isPresent();
    }
}
