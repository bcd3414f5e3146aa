package io.skep.plans.hcl.syntax;

import io.skep.plans.text.SourceRange;
import java.util.List;

/**
 * An object expression, {@code {a = 1, (b) = 2}}.
 *
 * @param requiresUniqueKeys whether a duplicate key is an error, as in YAML and JSON; in HCL the last entry wins
 */
public record ObjectConstructor(List<ObjectEntry> entries, boolean requiresUniqueKeys, SourceRange range)
        implements Expression {
    public ObjectConstructor {
        entries = List.copyOf(entries);
    }
}
