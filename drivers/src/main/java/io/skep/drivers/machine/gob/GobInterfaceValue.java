package io.skep.drivers.machine.gob;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.Map;

/**
 * A value with the name of its type, which is how gob encodes a Go interface value.
 *
 * @param type the name under which both sides registered the type, such as {@code *mcnflag.StringFlag}
 */
public record GobInterfaceValue(String type, Value value) {

    /** Returns this as a {@link Value}, so that it can be nested in other values. */
    public Entries toEntries() {
        return Entries.of(Map.of("type", Values.text(type), "value", value));
    }

    /** Parses the output of {@link #toEntries}. */
    public static GobInterfaceValue of(Value value) {
        Entries entries = (Entries) value;
        return new GobInterfaceValue(Values.textOf(entries, "type").orElseThrow(), entries.get("value"));
    }
}
