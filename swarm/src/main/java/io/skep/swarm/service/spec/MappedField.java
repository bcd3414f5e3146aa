package io.skep.swarm.service.spec;

import io.skep.plans.schema.Attribute;

/**
 * An attribute that maps to a single field of an Engine API document.
 *
 * @param block the path of the enclosing block, such as {@code resources.limits}, or an empty string for the top level
 * @param pointer the field's location in the document, as a JSON Pointer (RFC 6901)
 */
record MappedField(String block, Attribute attribute, String pointer, FieldCodec codec) {

    /** Returns the attribute's full path, such as {@code health.start_interval}. */
    String path() {
        return block.isEmpty() ? attribute.name() : block + "." + attribute.name();
    }

    /** Returns the pointer to the object that contains the field, or an empty string for the document's root. */
    String parentPointer() {
        return pointer.substring(0, pointer.lastIndexOf('/'));
    }

    /** Returns the field's name in its parent object. */
    String key() {
        return pointer.substring(pointer.lastIndexOf('/') + 1);
    }
}
