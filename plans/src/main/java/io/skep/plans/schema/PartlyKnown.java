package io.skep.plans.schema;

import java.util.List;

/**
 * A list or map that may be unknown, as a whole or in some elements.
 *
 * @param known the elements that are known. An element that is not among them may still turn up at apply.
 */
public record PartlyKnown<T>(T known, List<UnknownField> unknown) {

    public boolean isComplete() {
        return unknown.isEmpty();
    }

    /**
     * Returns all elements.
     *
     * @throws UnknownFieldException if any is unknown
     */
    public T require() {
        if (!isComplete()) {
            throw new UnknownFieldException(unknown);
        }
        return known;
    }
}
