package io.skep.swarm.service;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.trigger.Trigger;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;

/** The changes whose steps wait for new tasks of a service, and so fail if a task cannot start. */
public enum AwaitedTasks implements Trigger {
    /** A change that starts tasks of a replicated service. A global one has nothing to wait for if no node suits it. */
    REPLICAS,
    /** A rolling update. */
    ROLLOUT;

    @Override
    public boolean isPulledBy(Change change, Optional<Entries> stored) {
        boolean rollsOut = change instanceof Change.Update update && ServiceUpdate.replacesTasks(update);
        if (this == ROLLOUT) {
            return rollsOut;
        }
        ServiceSpec after = ServiceSpec.of(change.valuesAfter().orElse(Entries.NONE));
        long before = change.valuesBefore()
                .flatMap(values -> ServiceSpec.of(values).knownReplicas())
                .orElse(0L);
        boolean startsTasks = switch (change) {
            // One that is in the state is being repaired or resumed, and must not hold up the rest of the plan.
            case Change.Create _ -> stored.isEmpty();
            case Change.Update _ ->
                rollsOut || after.knownReplicas().orElse(0L) > before || narrowsPlacement(change, after);
            default -> true;
        };
        return startsTasks && !after.mode().isGlobal();
    }

    /** Swarm replaces a task whose node breaks a new constraint. That of a volume only keeps a task where its data is. */
    private static boolean narrowsPlacement(Change change, ServiceSpec after) {
        List<String> before =
                ServiceSpec.of(change.valuesBefore().orElse(Entries.NONE)).constraints();
        return after.constraints().stream()
                .anyMatch(constraint -> !before.contains(constraint) && !constraint.contains(LocalVolumeSpec.gate("")));
    }
}
