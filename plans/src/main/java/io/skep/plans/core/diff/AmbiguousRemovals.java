package io.skep.plans.core.diff;

import io.skep.plans.core.config.Directives;
import io.skep.plans.core.model.Change;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.warning.TopologyWarnings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Refuses to destroy an object for a {@code removed} block that may have been written to keep it. */
public final class AmbiguousRemovals {
    private AmbiguousRemovals() {}

    public static List<Diagnostic> check(Directives directives, Collection<Change> changes) {
        List<Diagnostic> hazards = new ArrayList<>();
        for (Directives.Removal removal : directives.removals()) {
            List<Address> destroyed = changes.stream()
                    .filter(change -> removal.ambiguous() && change instanceof Change.Delete)
                    .map(Change::address)
                    .filter(removal.from()::includes)
                    .toList();
            if (!destroyed.isEmpty()) {
                hazards.add(
                        TopologyWarnings.REMOVED_WITHOUT_LIFECYCLE
                                .about(
                                        destroyed,
                                        "The removed block at " + removal.location() + " would destroy "
                                                + removal.from() + ", as in Terraform. OpenTofu would only forget it.")
                                .withHint(
                                        "Add lifecycle { destroy = false } to keep it, or lifecycle { destroy = true } to destroy it."));
            }
        }
        return hazards;
    }
}
