package io.skep.plans.schema;

import io.skep.plans.text.value.Value;
import java.util.Optional;

/**
 * Describes one attribute of a block or resource.
 *
 * @param required whether the attribute must be set
 * @param otherwise the default value; {@link Value#NOTHING} means that skep does not manage the attribute when it is
 *     unset
 * @param replaces whether changing the attribute forces replacement of the resource
 * @param since the first version of the target system that supports the attribute, in that system's numbering; empty if
 *     all versions do
 * @param meaning a one-sentence description for the reference documentation
 */
public record Attribute(
        String name,
        Type type,
        boolean required,
        Value otherwise,
        boolean replaces,
        Optional<String> since,
        String meaning) {

    /** Creates a required attribute. */
    public static Attribute required(String name, Type type, String meaning) {
        return new Attribute(name, type, true, Value.NOTHING, false, Optional.empty(), meaning);
    }

    /** Creates an optional attribute that skep does not manage when it is unset. */
    public static Attribute optional(String name, Type type, String meaning) {
        return defaulted(name, type, Value.NOTHING, meaning);
    }

    /** Creates an optional attribute with a default value. */
    public static Attribute defaulted(String name, Type type, Value otherwise, String meaning) {
        return new Attribute(name, type, false, otherwise, false, Optional.empty(), meaning);
    }

    /** Returns a copy that forces replacement of the resource when its value changes. */
    public Attribute replacing() {
        return new Attribute(name, type, required, otherwise, true, since, meaning);
    }

    /** Returns a copy that requires at least the given version of the target system. */
    public Attribute since(String version) {
        return new Attribute(name, type, required, otherwise, replaces, Optional.of(version), meaning);
    }
}
