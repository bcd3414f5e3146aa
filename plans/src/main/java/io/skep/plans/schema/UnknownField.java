package io.skep.plans.schema;

import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;

/**
 * An unknown value that a {@link SpecReader} has met.
 *
 * @param name the field's name in its own block
 * @param value the field's value, or the element of it that is unknown
 */
public record UnknownField(String name, Value value) {

    /** Returns whether this unknown value occurs somewhere inside the given value. */
    public boolean isIn(Value whole) {
        return OpaqueValues.leaves(OpaqueValues.reveal(whole)).anyMatch(Values.revealed(value)::equals);
    }
}
