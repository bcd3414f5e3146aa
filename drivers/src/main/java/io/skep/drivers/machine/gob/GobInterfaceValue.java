package io.skep.drivers.machine.gob;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.Map;

/**
 * A value together with its type's name, as Go sends what it keeps in an interface.
 *
 * @param type the name under which both sides registered the type, {@code *mcnflag.StringFlag}
 */
public record GobInterfaceValue(String type, Value value) {

    /** The value that stands for it among others. */
    public Entries toEntries() {
        return Entries.of(Map.of("type", Values.text(type), "value", value));
    }

    /** Reads what {@link #toEntries} wrote. */
    public static GobInterfaceValue of(Value value) {
        Entries entries = (Entries) value;
        return new GobInterfaceValue(Values.textOf(entries, "type").orElseThrow(), entries.get("value"));
    }
}
