package io.skep.swarm.node.model;

import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * That a node was drained by a command and not by the topology: an output of the node for as long as it is drained, so that plans can tell who
 * did it.
 */
public final class ManualDrain {

    private static final String NAME = "drained";

    private static final String DRAIN = "drain";

    private ManualDrain() {}

    /** As an output of the node. */
    public static Entries at(Instant moment) {
        return Entries.NONE.with(
                NAME, Values.text(moment.truncatedTo(ChronoUnit.SECONDS).toString()));
    }

    /** The output of a node that is not. */
    public static Entries not() {
        return Entries.NONE.with(NAME, Values.text(""));
    }

    /** What is to be learned of a node whose availability was set by somebody who did not ask who drained it. */
    public static Entries undone(Entries recorded) {
        return since(recorded).isPresent() ? not() : Entries.NONE;
    }

    /** Outputs of a node that was seen, with what the state keeps of who drained it. */
    public static Entries kept(Entries recorded, JsonNode entry, Entries outputs) {
        return since(recorded).isPresent() && drained(entry) ? outputs.with(NAME, recorded.get(NAME)) : outputs;
    }

    /** When a command drained a node with these outputs; empty where none did. */
    public static Optional<String> since(Entries outputs) {
        return Values.textOf(outputs, NAME).filter(text -> !text.isEmpty());
    }

    private static boolean drained(JsonNode entry) {
        return entry.path("Spec").path("Availability").asString("").equals(DRAIN);
    }
}
