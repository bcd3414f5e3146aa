package io.skep.plans.schema;

import io.skep.plans.text.value.Value;
import java.util.Optional;

/**
 * Describes one attribute of a block or resource.
 *
 * @param required whether the attribute must be set
 * @param defaultValue the default value; {@link Value#NOTHING} means that skep does not manage the attribute when it is
 *     unset
 * @param replaces whether changing the attribute forces replacement of the resource
 * @param since the first version of the target system that supports the attribute, in that system's numbering; empty if
 *     all versions do
 * @param description a one-sentence description for the reference documentation
 */
public record Attribute(
        String name,
        Type type,
        boolean required,
        Value defaultValue,
        boolean replaces,
        Optional<String> since,
        String description) {

    /** Creates a required attribute. */
    public static Attribute required(String name, Type type, String description) {
        return new Attribute(name, type, true, Value.NOTHING, false, Optional.empty(), description);
    }

    /** Creates an optional attribute that skep does not manage when it is unset. */
    public static Attribute optional(String name, Type type, String description) {
        return defaulted(name, type, Value.NOTHING, description);
    }

    /** Creates an optional attribute with a default value. */
    public static Attribute defaulted(String name, Type type, Value defaultValue, String description) {
        return new Attribute(name, type, false, defaultValue, false, Optional.empty(), description);
    }

    /** Returns a copy that forces replacement of the resource when its value changes. */
    public Attribute replacing() {
        return new Attribute(name, type, required, defaultValue, true, since, description);
    }

    /** Returns a copy that requires at least the given version of the target system. */
    public Attribute since(String version) {
        return new Attribute(name, type, required, defaultValue, replaces, Optional.of(version), description);
    }

    /** The former name of {@link #defaultValue}. */
    public Value otherwise() {
        return defaultValue;
    }

    /** The former name of {@link #description}. */
    public String meaning() {
        return description;
    }
}
