package io.skep.plans.core.model;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;

/**
 * Desired attributes that a refresh has resolved to exact values, such as an image tag to a digest.
 *
 * @param overrides the attributes that override the configured ones
 * @param diagnostics diagnostics to report if the resource is part of the plan; an error rejects the plan
 */
public record PinnedSpec(Entries overrides, List<Diagnostic> diagnostics) {

    /** Leaves every attribute as configured. */
    public static final PinnedSpec NONE = new PinnedSpec(Entries.NONE, List.of());

    public PinnedSpec {
        diagnostics = List.copyOf(diagnostics);
    }
}
