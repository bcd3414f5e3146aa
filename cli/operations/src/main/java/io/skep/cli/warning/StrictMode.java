package io.skep.cli.warning;

import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.PreflightFailure;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.WarningTag;
import io.skep.plans.warning.Acceptance;
import java.util.List;

/** Implements {@code -strict}, which rejects a plan that has a hazard that the topology does not accept. */
public final class StrictMode {
    private StrictMode() {}

    /** Throws {@link PreflightFailure} if one of the warnings is a hazard. The caller has removed the accepted ones. */
    public static void requireNoHazard(List<Diagnostic> unaccepted) {
        List<String> ids = unaccepted.stream()
                .flatMap(warning -> warning.tag().stream())
                .filter(tag -> tag.risk().isHazard())
                .map(WarningTag::id)
                .distinct()
                .toList();
        if (!ids.isEmpty()) {
            throw new PreflightFailure(
                    "-strict is set, and the topology does not accept "
                            + (ids.size() == 1 ? "the hazard " : "the hazards ") + String.join(", ", ids)
                            + ". Nothing was changed.",
                    NextStep.manual("Remove the cause, or accept the warning in its block or in the skep block: `"
                            + Acceptance.ARGUMENT + " = { " + ids.getLast() + " = \"why it is fine here\" }`."));
        }
    }
}
