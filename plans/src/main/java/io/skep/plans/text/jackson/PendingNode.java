package io.skep.plans.text.jackson;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A value that {@link HclGenerator} has buffered but not yet printed. */
sealed interface PendingNode {
    /** A scalar or raw value, already in HCL syntax. */
    record Scalar(String text) implements PendingNode {}

    /** A list. */
    record PendingList(List<PendingNode> items) implements PendingNode {
        PendingList() {
            this(new ArrayList<>());
        }
    }

    /**
     * An object.
     *
     * @param labels the properties marked as labels, by label index
     * @param blocks the names of the properties to write as blocks
     */
    record PendingObject(Map<String, PendingNode> entries, Map<Integer, PendingNode> labels, List<String> blocks)
            implements PendingNode {
        PendingObject() {
            this(new LinkedHashMap<>(), new TreeMap<>(), new ArrayList<>());
        }
    }
}
