package io.skep.drivers.machine.gob;

import java.util.List;

/** The type of a value in a gob stream. Types refer to each other by their IDs in the stream. */
sealed interface GobType {

    /** The predefined types. Floating-point and complex numbers are omitted, because no plugin sends them. */
    enum Basic implements GobType {
        BOOL,
        INT,
        UINT,
        BYTES,
        STRING,
        INTERFACE
    }

    record Struct(List<Field> fields) implements GobType {
        public Struct {
            fields = List.copyOf(fields);
        }
    }

    record Field(String name, int type) {}

    record ListOf(int element) implements GobType {}

    /** A map whose keys are strings. */
    record MapOf(int element) implements GobType {}
}
