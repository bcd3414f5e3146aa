package io.skep.swarm.node.model;

/** What a node is drained for: it says what is to be typed where that cannot be. */
public enum DrainReason {
    /** Its engine is changed by an apply, and the node takes tasks again afterwards. */
    ENGINE(
            ". Nothing more is upgraded. Mend it, or write what was there before in the topology, and run skep apply",
            ". Nothing more is upgraded. Make room for one task more, or write upgrade { surge = \"none\" } in the block"
                    + " swarm, and run skep apply"),
    /** Somebody wants it to be empty. */
    DRAIN(
            ". Mend it and type skep drain again, or have it take tasks with skep activate",
            ". Make room for one task more, or type skep drain with -surge=none, which stops its tasks first");

    private final String next;
    private final String room;

    DrainReason(String next, String room) {
        this.next = next;
        this.room = room;
    }

    /** What to do where services do not come up elsewhere, as the end of a sentence. */
    public String next() {
        return next;
    }

    /** What to do where no node takes one task more. */
    public String room() {
        return room;
    }
}
