package io.skep.swarm.impact;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.impact.ServiceImpact.Effect;
import io.skep.swarm.service.spec.ServiceSchema;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a plan's change of a service does to its tasks, wherever they run. Source: {@code IsTaskDirty} in SwarmKit's
 * manager/orchestrator/task.go.
 *
 * @param before the service's attributes before the apply; empty if it does not exist
 * @param unfinished whether an earlier update has left tasks with an outdated spec
 */
public record ServiceUpdate(Address address, Optional<Entries> before, Change change, boolean unfinished) {

    /** Returns whether an update replaces every task. */
    public static boolean replacesTasks(Change.Update update) {
        return !taskAttributes(update).stream().allMatch(ServiceSchema::isPlacement);
    }

    private static List<String> taskAttributes(Change.Update update) {
        return update.differences().stream()
                .map(difference -> difference.path().split("[.\\[]", 2)[0])
                .filter(attribute -> !ServiceSchema.leavesTasksAlone(attribute))
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the service's attributes after the apply, or empty if it does not exist then. */
    Optional<Entries> after() {
        return switch (change) {
            case Change.Create create -> Optional.of(create.after());
            case Change.Update update -> Optional.of(update.after());
            case Change.Replace replace -> Optional.of(replace.after());
            case Change.Delete _ -> Optional.empty();
            case Change.NoOp _, Change.Forget _ -> before;
        };
    }

    /** Returns whether the plan sends the service to the swarm. */
    boolean deploys() {
        return change instanceof Change.Create || change instanceof Change.Update || change instanceof Change.Replace;
    }

    /** Returns the changed attributes that tasks depend on. */
    List<String> attributes() {
        return change instanceof Change.Update update ? taskAttributes(update) : List.of();
    }

    /** Returns the effects of the change itself. */
    List<Effect> effects(PlanContext context) {
        if (before.isEmpty()) {
            return List.of();
        } else if (change instanceof Change.Delete) {
            return List.of(Effect.REMOVE);
        } else if (change instanceof Change.Replace) {
            return List.of(Effect.REPLACE);
        }
        List<Effect> effects = new ArrayList<>();
        // The plan does not compare a service whose creation it resumes, or that it could not read.
        boolean restarts = change instanceof Change.Create
                || (change instanceof Change.Update update
                        && (replacesTasks(update)
                                || unfinished
                                || ServiceSpec.of(update.after()).mode().isJob()
                                || context.observed(address) instanceof Observed.Unreachable));
        if (restarts) {
            effects.add(Effect.RESTART);
        } else if (!attributes().isEmpty()) {
            effects.add(Effect.RELOCATE);
        }
        if (deploys()
                && after().map(ServiceSpec::of)
                        .filter(spec -> !spec.mode().isGlobal()
                                && spec.knownReplicas().orElse(0L)
                                        < ServiceSpec.of(before.get())
                                                .knownReplicas()
                                                .orElse(0L))
                        .isPresent()) {
            effects.add(Effect.SCALE_DOWN);
        }
        return effects;
    }
}
