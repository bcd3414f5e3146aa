package io.skep.swarm.node.drain;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.swarm.node.model.ManualDrain;
import io.skep.swarm.warning.ClusterWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Warns when a plan reactivates a node that was drained with {@code skep drain}. The warning says when the node was
 * drained and how to keep it drained. The drain of {@code skep stop} is meant to end with the next apply.
 */
public final class ManualDrainWarning implements PlanCheck {

    @Override
    public List<Diagnostic> check(PlanContext context) {
        List<Diagnostic> warnings = new ArrayList<>();
        for (Address node : context.desiredAddresses(Kinds.NODE)) {
            boolean changesAvailability = context.change(node) instanceof Change.Update update
                    && update.differences().stream()
                            .anyMatch(difference -> difference.path().equals("availability"));
            Optional<String> drainedAt = changesAvailability
                            && context.observed(node) instanceof Observed.Present observed
                            && !ManualDrain.isForStop(observed.outputs())
                    ? ManualDrain.drainedAt(observed.outputs())
                    : Optional.empty();
            drainedAt.ifPresent(timestamp -> warnings.add(ClusterWarnings.MANUAL_DRAIN_REVERTED
                    .about(
                            node,
                            context.describe(node) + " was drained by `skep drain` at " + timestamp
                                    + ". This plan makes it accept tasks again.")
                    .withHint("To keep the node drained, set availability = \"drain\" in its `swarm` block.")));
        }
        return warnings;
    }
}
