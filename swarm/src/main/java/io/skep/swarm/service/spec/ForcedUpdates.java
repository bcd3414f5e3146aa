package io.skep.swarm.service.spec;

import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Maps a service's {@code force_update} to Swarm's {@code ForceUpdate} counter, whose change restarts all tasks.
 *
 * <p>skep also raises that counter by itself, as in a retry or a rebalance. A label counts those updates, so that they
 * do not show as drift. For example, with {@code force_update = 3} and two rebalances, the counter is 5 and the label
 * is 2.
 *
 * <p>Other tools raise the counter too. If it already has the value that a new {@code force_update} would give it, skep
 * raises it once more, so that the tasks still restart.
 */
public final class ForcedUpdates {
    private static final String LABEL = "io.skep.forced_updates";
    private static final String ATTRIBUTE = "force_update";

    /** The value of {@code force_update} that the tasks were restarted for, so that a repeated step does not restart them again. */
    private static final String RESTARTED_LABEL = "io.skep.force_update";

    /** In the spec of an update, says that {@code force_update} has changed. */
    private static final String MUST_RESTART = "must_restart";

    private ForcedUpdates() {}

    /** Reports the stored value if the counter has reached the desired one without skep, so that the plan still has the change. */
    public static Entries withOwedRestart(Entries observed, RefreshTarget target) {
        Optional<Long> desired = target.desired().flatMap(spec -> Values.longOf(spec, ATTRIBUTE));
        return target.stored()
                .flatMap(spec -> Values.longOf(spec, ATTRIBUTE))
                .filter(_ -> desired.isPresent() && desired.equals(Values.longOf(observed, ATTRIBUTE)))
                .map(stored -> observed.with(ATTRIBUTE, Values.number(stored)))
                .orElse(observed);
    }

    /** Marks the spec of an update that adds or changes {@code force_update}. An unknown value may turn out to be the old one. */
    public static Entries markChange(Entries spec, List<Difference> differences) {
        boolean changes = differences.stream()
                .filter(difference -> difference.path().equals(ATTRIBUTE))
                .anyMatch(difference -> difference.before() instanceof Value.Nothing
                        || !OpaqueValues.containsUnknown(difference.after()));
        return changes && spec.entries().containsKey(ATTRIBUTE) ? spec.with(MUST_RESTART, Values.bool(true)) : spec;
    }

    /** Forces the update if {@link #markChange} has marked its spec, but writing the spec has left the counter as it was. */
    public static void ensureRestart(JsonNode before, ObjectNode document, Entries spec) {
        String value = Values.longOf(spec, ATTRIBUTE).map(String::valueOf).orElse("");
        ObjectNode labels = document.withObjectProperty("Labels");
        if (labels.path(RESTARTED_LABEL).asString("").equals(value)) {
            return;
        }
        labels.remove(RESTARTED_LABEL);
        if (spec.entries().containsKey(MUST_RESTART) && !value.isEmpty()) {
            labels.put(RESTARTED_LABEL, value);
            if (counter(document) == counter(before)) {
                force(document);
            }
        }
    }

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
