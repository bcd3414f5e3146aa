package io.skep.swarm.node.model;

import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The node output that records that a command, rather than the topology, drained the node. It is kept for as long as
 * the node is drained, so that plans can explain the drain.
 */
public final class ManualDrain {

    private static final String NAME = "drained";

    private static final String DRAIN = "drain";

    private ManualDrain() {}

    /** Returns the output that records a drain at the given time. */
    public static Entries at(Instant moment) {
        return Entries.NONE.with(
                NAME, Values.text(moment.truncatedTo(ChronoUnit.SECONDS).toString()));
    }

    /** Returns the output of a node that is not manually drained. */
    public static Entries not() {
        return Entries.NONE.with(NAME, Values.text(""));
    }

    /**
     * Returns the outputs that clear the manual drain, if there is one, after a step has set the node's availability
     * regardless of it.
     */
    public static Entries undone(Entries recorded) {
        return since(recorded).isPresent() ? not() : Entries.NONE;
    }

    /** Adds the stored manual drain to a node's refreshed outputs if the node is still drained. */
    public static Entries kept(Entries recorded, JsonNode entry, Entries outputs) {
        return since(recorded).isPresent() && drained(entry) ? outputs.with(NAME, recorded.get(NAME)) : outputs;
    }

    /** Returns when a command drained the node with these outputs, or empty if none did. */
    public static Optional<String> since(Entries outputs) {
        return Values.textOf(outputs, NAME).filter(text -> !text.isEmpty());
    }

    private static boolean drained(JsonNode entry) {
        return entry.path("Spec").path("Availability").asString("").equals(DRAIN);
    }
}
