package io.skep.plans.resource;

import io.skep.plans.failure.Advised;
import io.skep.plans.failure.NextStep;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;

/** The result of reading one resource: present, absent, unreachable or foreign. */
public sealed interface Observed {

    /**
     * The resource exists and belongs to this state.
     *
     * @param values its attributes, named as in the spec so that the two can be compared
     * @param outputs values that other resources may need, such as addresses and IDs
     */
    record Present(Entries values, Entries outputs) implements Observed {}

    /**
     * The resource definitely does not exist. A failed read must never produce this result.
     *
     * @param leftovers a noun phrase, such as {@code "its network"}, for anything that was created for the resource and
     *     still exists; empty if there is nothing. Recreating the resource reuses the leftovers, and destroying it
     *     removes them.
     */
    record Absent(String leftovers) implements Observed {

        /** Creates the result for a resource that left nothing behind. */
        public Absent() {
            this("");
        }
    }

    /**
     * The resource's state is unknown because its host cannot be reached. {@code reason} names the host and the cause.
     */
    record Unreachable(String reason, List<NextStep> nextSteps) implements Observed, Advised {
        public Unreachable {
            nextSteps = List.copyOf(nextSteps);
        }

        public Unreachable(String reason, NextStep... nextSteps) {
            this(reason, List.of(nextSteps));
        }
    }

    /**
     * An object with the resource's name exists, but skep neither created nor imported it. {@code reason} says who
     * appears to own it.
     */
    record Foreign(String reason, List<NextStep> nextSteps) implements Observed, Advised {
        public Foreign {
            nextSteps = List.copyOf(nextSteps);
        }

        public Foreign(String reason, NextStep... nextSteps) {
            this(reason, List.of(nextSteps));
        }
    }

    /** Returns the values of a resource that is present. Otherwise there are none, also if it could not be read. */
    default Entries valuesOrNone() {
        return this instanceof Present present ? present.values() : Entries.NONE;
    }

    /** Like {@link #valuesOrNone}, for the outputs. */
    default Entries outputsOrNone() {
        return this instanceof Present present ? present.outputs() : Entries.NONE;
    }
}
