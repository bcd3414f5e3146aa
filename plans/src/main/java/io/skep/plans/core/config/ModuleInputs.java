package io.skep.plans.core.config;

import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Prepares the inputs of the modules that ship with skep, such as {@code skep/caddy}, for display in a plan. Sensitive
 * and unknown values become placeholders that reveal nothing.
 */
public final class ModuleInputs {
    private static final Value SENSITIVE = new Value.Masked("", new Value.Source("null", Entries.NONE));

    private ModuleInputs() {}

    /** Returns the inputs as far as the plan knows them. */
    public static SortedMap<String, Entries> toShow(Directives directives, UnaryOperator<Value> resolveKnown) {
        SortedMap<String, Entries> shown = new TreeMap<>(directives.moduleInputs());
        shown.replaceAll((_, inputs) -> (Entries) withPlaceholders(resolveKnown.apply(inputs)));
        return shown;
    }

    private static Value withPlaceholders(Value value) {
        if (value instanceof Value.Secret || value instanceof Value.Masked) {
            return SENSITIVE;
        }
        return value instanceof Value.Later
                ? OpaqueValues.UNKNOWN
                : OpaqueValues.mapElements(value, ModuleInputs::withPlaceholders);
    }
}
