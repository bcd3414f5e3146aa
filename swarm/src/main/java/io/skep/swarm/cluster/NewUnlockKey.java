package io.skep.swarm.cluster;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.settings.Rotation;
import io.skep.swarm.manager.settings.SwarmSpec;
import io.skep.swarm.warning.ClusterWarnings;
import java.util.List;
import java.util.Optional;

/**
 * Tells the user to save the unlock key when a plan creates or rotates one, and again when it has been applied. skep
 * never stores or prints the key, and a swarm whose managers are all locked is lost without it.
 */
public final class NewUnlockKey implements PlanCheck {
    private static final String HOW_TO_SAVE = "run `docker swarm unlock-key` on a manager and store the key safely."
            + " If all managers restart, as after a power cut, the swarm is lost without it.";

    @Override
    public List<Diagnostic> check(PlanContext context) {
        return effect(context.change(Cluster.ADDRESS)).stream()
                .map(effect -> ClusterWarnings.NEW_UNLOCK_KEY.about(
                        Cluster.ADDRESS, "This plan " + effect + ". After the apply, " + HOW_TO_SAVE))
                .toList();
    }

    /**
     * Returns the reminder to print after an apply. It is enough that a step of the swarm has
     * started, because a step that failed may already have created the key.
     */
    public static List<Diagnostic> afterApply(Plan plan, List<String> startedSteps) {
        boolean started = plan.steps().stream()
                .anyMatch(step -> step.step().address().equals(Cluster.ADDRESS) && startedSteps.contains(step.id()));
        return plan.changes().stream()
                .filter(change -> started && change.address().equals(Cluster.ADDRESS))
                .flatMap(change -> effect(change).stream())
                .map(effect -> ClusterWarnings.SAVE_UNLOCK_KEY.about(
                        Cluster.ADDRESS, "This apply " + effect + ". Now " + HOW_TO_SAVE))
                .toList();
    }

    /**
     * Returns how a change produces a new unlock key, as a phrase for messages, or empty if it
     * produces none.
     */
    private static Optional<String> effect(Change change) {
        if (change instanceof Change.Create create
                && SwarmSpec.of(create.after()).autolock().known().orElse(false)) {
            return Optional.of("creates an autolocked swarm");
        }
        if (!(change instanceof Change.Update update)) {
            return Optional.empty();
        }
        SwarmSpec before = SwarmSpec.of(update.before());
        SwarmSpec after = SwarmSpec.of(update.after());
        if (!before.autolock().known().orElse(false)) {
            return after.autolock().known().filter(enabled -> enabled).map(_ -> "turns autolock on");
        }
        // Autolock was already on. The key changes if rotate.unlock_key has a new value and
        // autolock is not turned off.
        return Optional.ofNullable(after.rotate().known().get(Rotation.UNLOCK_KEY))
                .filter(value -> after.autolock().known().orElse(true)
                        && !value.equals(before.rotate().known().get(Rotation.UNLOCK_KEY)))
                .map(_ -> "rotates the unlock key, so your saved copy stops working");
    }
}
