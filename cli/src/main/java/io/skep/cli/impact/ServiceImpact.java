package io.skep.cli.impact;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.plan.PlannedStep;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.service.RemoveService;
import io.skep.swarm.service.UpdateService;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A running service whose tasks a plan stops.
 *
 * @param attributes the changed attributes that make an update replace tasks
 */
public record ServiceImpact(Address service, Effect effect, List<String> attributes) {

    /** What happens to the tasks. */
    public enum Effect {
        /** The service is removed. */
        REMOVE,
        /** The service is removed and created again, so it is down in between. */
        REPLACE,
        /** A rolling update replaces every task. */
        RESTART,
        /** Only the placement changes, so the swarm replaces the tasks whose nodes no longer qualify. */
        RELOCATE,
        /** The service is unchanged or only scaled, but it may have tasks on a node that goes out of service. */
        RESCHEDULE
    }

    /** The attributes outside the task template and the endpoint, which the swarm changes without touching tasks. */
    private static final Set<String> LIVE_ATTRIBUTES = Set.of(
            "replicas", "max_concurrent", "labels", "update", "rollback", "wait", "resolve_image", "registry_auth");

    public ServiceImpact {
        attributes = List.copyOf(attributes);
    }

    static List<ServiceImpact> of(PlanIndex index, Set<Address> interruptedNodes) {
        SortedMap<Address, ServiceImpact> impacts = new TreeMap<>();
        for (PlannedStep planned : index.plan().steps()) {
            Address service = planned.step().address();
            Change change = index.change(service);
            Step step = PlanIndex.unwrap(planned);
            if (step instanceof RemoveService) {
                Effect effect = change instanceof Change.Replace ? Effect.REPLACE : Effect.REMOVE;
                impacts.put(service, new ServiceImpact(service, effect, List.of()));
            } else if (step instanceof UpdateService && change instanceof Change.Update update) {
                ofUpdate(update).ifPresent(impact -> impacts.put(service, impact));
            }
        }
        for (Address service : index.addresses("service")) {
            if (hasLastingTasks(index.before(service))
                    && !index.possibleNodes(service, interruptedNodes).isEmpty()) {
                impacts.putIfAbsent(service, new ServiceImpact(service, Effect.RESCHEDULE, List.of()));
            }
        }
        return List.copyOf(impacts.values());
    }

    private static Optional<ServiceImpact> ofUpdate(Change.Update update) {
        List<String> attributes = update.differences().stream()
                .map(difference -> difference.path().split("[.\\[]", 2)[0])
                .filter(attribute -> !LIVE_ATTRIBUTES.contains(attribute))
                .distinct()
                .sorted()
                .toList();
        Effect effect = attributes.equals(List.of("constraints")) ? Effect.RELOCATE : Effect.RESTART;
        return attributes.isEmpty()
                ? Optional.empty()
                : Optional.of(new ServiceImpact(update.address(), effect, attributes));
    }

    private static boolean hasLastingTasks(Entries service) {
        String mode = Values.textOf(service, "mode").orElse("");
        return mode.equals("global")
                || (mode.equals("replicated")
                        && Values.longOf(service, "replicas").orElse(1L) > 0);
    }
}
