package io.skep.plans.resource;

import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;

/** What a look at one resource found. */
public sealed interface Observed {

    /** The value, beside those of its spec, that is true of a host to which its driver knows no way, as it does not run. */
    String STOPPED = "stopped";

    /** Whether it is a host that is there and does not run: no look waits for its answer. */
    default boolean stopped() {
        return this instanceof Present there
                && Values.boolOf(there.values(), STOPPED).orElse(false);
    }

    /**
     * It is there and it is ours.
     *
     * @param values its attributes, named as in the spec, so that they compare with it
     * @param outputs facts about it that others may need: addresses, identifiers
     */
    record Present(Entries values, Entries outputs) implements Observed {}

    /**
     * It is certainly not there. Never the answer to a failed read.
     *
     * @param left what else was made for it and is still there, as the beginning of a sentence, {@code "its network"}: to make it again takes
     *     that up, and where it is not wanted any more that has to go; empty where nothing is left
     */
    record Absent(String left) implements Observed {

        /** It is not there, and neither is anything else of it. */
        public Absent() {
            this("");
        }
    }

    /** One cannot tell: what it is on cannot be reached. {@code why} names the host and the cause. */
    record Unreachable(String why) implements Observed {}

    /** Something else bears its name, which skep neither made nor adopted; {@code why} says whose it seems to be. */
    record Foreign(String why) implements Observed {}
}
