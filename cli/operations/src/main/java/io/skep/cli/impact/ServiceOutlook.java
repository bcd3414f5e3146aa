package io.skep.cli.impact;

import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.graph.PlannedStep;
import io.skep.plans.effect.TaskStop;
import io.skep.plans.resource.Address;
import io.skep.swarm.impact.ServiceFate;
import io.skep.swarm.impact.ServiceFate.Availability;
import io.skep.swarm.impact.ServiceImpact;
import io.skep.swarm.manager.settings.UpgradePolicy;
import io.skep.swarm.node.drain.DrainForUpgrade;
import io.skep.swarm.node.drain.DrainManually;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Whether one service keeps serving during an apply, and if not, why. The terminal, the JSON output, the comment and the page all
 * tell this.
 *
 * @param fates never empty; the worst first
 */
public record ServiceOutlook(ServiceImpact service, List<ServiceFate> fates) {

    /** Returns the outlook of each service whose tasks may stop. */
    static List<ServiceOutlook> of(Plan plan, List<ServiceImpact> services) {
        Map<Address, String> surges = surgesByHost(plan);
        return services.stream()
                .filter(service -> !service.effects().isEmpty())
                .map(service -> new ServiceOutlook(service, fatesOf(service, surges)))
                .toList();
    }

    public Availability availability() {
        return fates.getFirst().availability();
    }

    private static List<ServiceFate> fatesOf(ServiceImpact service, Map<Address, String> surges) {
        boolean movesFirst = service.managed()
                && service.serving().movable()
                && service.serving().interruptedOn().stream()
                        .map(host -> surges.getOrDefault(host, UpgradePolicy.NONE))
                        .allMatch(surge -> surge.equals(UpgradePolicy.ALL)
                                || (surge.equals(UpgradePolicy.START_FIRST)
                                        && service.serving().startsFirst()));
        return service.serving().fates().entrySet().stream()
                .map(fate -> movesFirst && fate.getKey() == TaskStop.RESCHEDULE ? ServiceFate.MOVES : fate.getValue())
                .distinct()
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    /** Returns which services start extra tasks before each drain. The drain of a node that leaves starts none. */
    private static Map<Address, String> surgesByHost(Plan plan) {
        Map<Address, String> surges = new HashMap<>();
        for (PlannedStep planned : plan.steps()) {
            if (planned.step() instanceof DrainForUpgrade drain) {
                surges.put(drain.address().host(), drain.surge());
            } else if (planned.step() instanceof DrainManually drain) {
                surges.put(drain.address().host(), drain.surge());
            }
        }
        return surges;
    }
}
