package io.skep.swarm.service.spec;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The swarm has one counter for {@code force_update} and for the updates that skep forces by itself, as in a retry or a rebalance.
 * A label counts the latter, so that they are no drift, and every change of {@code force_update} still changes the counter.
 */
public final class ForcedUpdates {
    private static final String LABEL = "io.skep.forced_updates";
    private static final String ATTRIBUTE = "force_update";

    private ForcedUpdates() {}

    /** Modifies a service's document so that the swarm replaces all tasks, as {@code docker service update --force} does. */
    public static ObjectNode force(ObjectNode document) {
        document.withObjectProperty("Labels").put(LABEL, Long.toString(bySkep(document) + 1));
        return add(document, 1);
    }

    /** Adds skep's own updates to the counter, which has just been set from the spec. */
    static void write(ObjectNode document, Entries spec) {
        if (spec.entries().containsKey(ATTRIBUTE)) {
            add(document, bySkep(document));
        }
    }

    /** Any tool may increment the counter, so it is compared only if the spec sets it. */
    static Entries read(JsonNode document, Entries reference, Entries observed) {
        return observed.with(
                ATTRIBUTE,
                reference.entries().containsKey(ATTRIBUTE)
                        ? Values.number(counter(document) - bySkep(document))
                        : Value.NOTHING);
    }

    private static ObjectNode add(ObjectNode document, long updates) {
        document.withObjectProperty("TaskTemplate").put("ForceUpdate", counter(document) + updates);
        return document;
    }

    private static long counter(JsonNode document) {
        return document.at("/TaskTemplate/ForceUpdate").asLong(0);
    }

    private static long bySkep(JsonNode document) {
        return document.path("Labels").path(LABEL).asLong(0);
    }
}
