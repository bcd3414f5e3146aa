package io.skep.plans.core.model;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;

/**
 * What is wanted, as exactly as a look at the world can say it.
 *
 * @param exactly attributes to be wanted in place of those that are written
 * @param said what is to be told of it where it is planned; an error stops the plan
 */
public record PinnedSpec(Entries exactly, List<Diagnostic> said) {

    /** Everything stays as it is written. */
    public static final PinnedSpec NOTHING = new PinnedSpec(Entries.NONE, List.of());

    public PinnedSpec {
        said = List.copyOf(said);
    }
}
