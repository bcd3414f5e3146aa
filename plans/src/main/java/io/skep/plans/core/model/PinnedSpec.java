package io.skep.plans.core.model;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;

/**
 * Desired attributes that a refresh has resolved to exact values, such as an image tag to a digest.
 *
 * @param overrides the attributes that override the configured ones
 * @param defaults for attributes that are maps, the entries to add where the configuration has none
 * @param diagnostics diagnostics to report if the resource is part of the plan; an error rejects the plan
 */
public record PinnedSpec(Entries overrides, Entries defaults, List<Diagnostic> diagnostics) {

    /** Leaves every attribute as configured. */
    public static final PinnedSpec NONE = new PinnedSpec(Entries.NONE, List.of());

    public PinnedSpec {
        diagnostics = List.copyOf(diagnostics);
    }

    /** Creates a result that adds no defaults. */
    public PinnedSpec(Entries overrides, List<Diagnostic> diagnostics) {
        this(overrides, Entries.NONE, diagnostics);
    }

    /** Returns a configured spec with the pinned values. */
    public Entries applyTo(Entries spec) {
        Entries result = spec;
        for (String name : defaults.entries().keySet()) {
            if (spec.get(name) instanceof Entries configured) {
                result = result.with(name, Values.entriesOf(defaults, name).overlaidWith(configured));
            }
        }
        return result.overlaidWith(overrides);
    }
}
