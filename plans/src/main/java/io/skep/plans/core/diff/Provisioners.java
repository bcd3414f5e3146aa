package io.skep.plans.core.diff;

import io.skep.plans.core.config.Directives;
import io.skep.plans.core.model.Change;
import io.skep.plans.failure.DiagnosticKind;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import java.util.Collection;
import java.util.List;

/** Refuses the changes for which Terraform would run a provisioner. One that would not run is no obstacle. */
public final class Provisioners {
    private Provisioners() {}

    public static List<Diagnostic> check(Directives directives, Collection<Change> changes) {
        return directives.provisioners().stream()
                .flatMap(provisioner -> changes.stream()
                        .filter(change -> change instanceof Change.Replace
                                || (provisioner.atDestroy()
                                        ? change instanceof Change.Delete
                                        : change instanceof Change.Create))
                        .filter(change -> FormerAddresses.of(change.address(), directives).stream()
                                .anyMatch(provisioner.block()::includes))
                        .limit(1)
                        .map(change -> Diagnostic.error(
                                        "Unsupported Terraform feature",
                                        "skep does not support provisioners, and this one would run when "
                                                + change.address() + " is "
                                                + (provisioner.atDestroy() ? "destroyed." : "created."),
                                        provisioner.range())
                                .withHint("Use a hook block, or a host setting such as file or package.")
                                .with(DiagnosticKind.PROVISIONER)))
                .distinct()
                .toList();
    }
}
