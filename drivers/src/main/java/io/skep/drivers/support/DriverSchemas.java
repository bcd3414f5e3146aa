package io.skep.drivers.support;

import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;

/** The parts from which drivers build the schemas of their blocks. */
public final class DriverSchemas {
    public static final Type TEXT = new Type.Text();
    public static final Type BOOL = new Type.Bool();
    public static final Type SIZE = new Type.Size();
    public static final Type WHOLE = new Type.Number(true);
    public static final Type STRINGS = new Type.ListOf(TEXT, false);

    private DriverSchemas() {}

    /** Returns an optional setting that defines the machine, so that a change replaces the host. */
    public static Attribute replacing(String name, Type type, String meaning) {
        return Attribute.optional(name, type, meaning).replacing();
    }

    /** Returns such a setting with a default. */
    public static Attribute replacing(String name, Type type, Value otherwise, String meaning) {
        return Attribute.defaulted(name, type, otherwise, meaning).replacing();
    }

    /** Returns whether a setting is given, even if its value is not known yet. */
    public static boolean isSet(Entries settings, String name) {
        return !settings.get(name).equals(Value.NOTHING);
    }
}
