package io.skep.plans.hcl.syntax;

import io.skep.plans.text.SourceRange;
import java.util.List;

/**
 * {@code {a = 1, (b) = 2}}.
 *
 * @param distinct whether a key that comes twice is an error, as in YAML and JSON; in HCL the last counts
 */
public record ObjectConstructor(List<ObjectEntry> entries, boolean distinct, SourceRange range) implements Expression {
    public ObjectConstructor {
        entries = List.copyOf(entries);
    }
}
