package io.skep.swarm.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.service.placement.Placement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Warns about a start-first update that cannot start because every eligible node already runs the maximum number of the
 * service's tasks.
 */
public final class StartFirstNeedsCapacity implements OrderRule {
    /** The fields that can change without replacing any task. */
    private static final List<String> IN_PLACE_FIELDS = List.of("replicas", "labels", "update", "rollback", "wait");

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        List<Diagnostic> warnings = new ArrayList<>();
        for (Address service : context.desiredAddresses("service")) {
            if (context.change(service) instanceof Change.Update update && replacesTasksStartFirst(update)) {
                warning(context, update).ifPresent(warnings::add);
            }
        }
        return warnings;
    }

    private static boolean replacesTasksStartFirst(Change.Update update) {
        return Values.textOf(Values.entriesOf(update.after(), "update"), "order")
                        .filter("start-first"::equals)
                        .isPresent()
                && update.differences().stream()
                        .anyMatch(difference -> IN_PLACE_FIELDS.stream().noneMatch(difference.path()::startsWith));
    }

    private static Optional<Diagnostic> warning(PlanContext context, Change.Update update) {
        Entries spec = update.after();
        boolean reusesHostPort = hostPorts(spec).stream().anyMatch(hostPorts(update.before())::contains);
        long maxPerNode =
                reusesHostPort ? 1 : Values.longOf(spec, "max_per_node").orElse(0L);
        if (maxPerNode == 0) {
            return Optional.empty();
        }
        List<Address> activeNodes = context.desiredAddresses("node").stream()
                .filter(node -> context.spec(node)
                        .flatMap(settings -> Values.textOf(settings, "availability"))
                        .orElse("active")
                        .equals("active"))
                .toList();
        long eligibleNodes = PlannedNodes.eligible(
                        context, new Placement(Values.textsOf(spec, "constraints"), List.of(), 0), activeNodes)
                .size();
        boolean global = Values.textOf(spec, "mode").filter("global"::equals).isPresent();
        long tasks = global ? eligibleNodes : Values.longOf(spec, "replicas").orElse(1L);
        if (tasks == 0 || tasks < eligibleNodes * maxPerNode) {
            return Optional.empty();
        }
        String limit =
                reusesHostPort ? "its host-mode port allows only one task per node" : "max_per_node is " + maxPerNode;
        return Optional.of(Diagnostic.warning(
                        "A start-first update has no capacity for a new task",
                        context.describe(update.address()) + " needs " + tasks + " tasks on " + eligibleNodes
                                + " eligible nodes, and " + limit + ". No new task can start before an old one stops.")
                .withHint("Set update { order = \"stop-first\" }" + (global ? "." : ", or add a node.")));
    }

    private static List<Long> hostPorts(Entries spec) {
        return Values.itemsOf(spec, "port").stream()
                .filter(Entries.class::isInstance)
                .map(Entries.class::cast)
                .filter(port ->
                        Values.textOf(port, "mode").filter("host"::equals).isPresent())
                .flatMap(port -> Values.longOf(port, "published").stream())
                .toList();
    }
}
