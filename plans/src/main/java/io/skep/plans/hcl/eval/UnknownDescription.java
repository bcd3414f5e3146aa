package io.skep.plans.hcl.eval;

import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import java.util.List;
import java.util.stream.Collectors;

/** Describes, for diagnostics, what an unknown value depends on. */
public final class UnknownDescription {

    private UnknownDescription() {}

    /** Returns a phrase such as {@code the output "address" of host.web}. Several outputs are joined with "and". */
    public static String describe(Value value) {
        String outputs = OpaqueValues.origins(List.of(value)).stream()
                .map(origin -> "the output \"" + origin.output() + "\" of " + origin.resource())
                .collect(Collectors.joining(" and "));
        return outputs.isEmpty() ? "a sensitive value that was not provided" : outputs;
    }
}
