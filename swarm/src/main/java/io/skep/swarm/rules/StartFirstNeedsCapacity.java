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

/** Warns of a start-first update that cannot begin, because every eligible node already runs as many tasks of the service as it may. */
public final class StartFirstNeedsCapacity implements OrderRule {
    /** Changes to these replace no task. */
    private static final List<String> WITHOUT_NEW_TASKS = List.of("replicas", "labels", "update", "rollback", "wait");

    @Override
    public String name() {
        return "StartFirstNeedsCapacity";
    }

    @Override
    public List<Diagnostic> order(StepGraph graph, PlanContext planned) {
        List<Diagnostic> warnings = new ArrayList<>();
        for (Address service : planned.wanted("service")) {
            if (planned.change(service) instanceof Change.Update update && startsFirst(update)) {
                warning(planned, update).ifPresent(warnings::add);
            }
        }
        return warnings;
    }

    private static boolean startsFirst(Change.Update update) {
        return Values.textOf(Values.entriesOf(update.after(), "update"), "order")
                        .filter("start-first"::equals)
                        .isPresent()
                && update.differences().stream()
                        .anyMatch(difference -> WITHOUT_NEW_TASKS.stream().noneMatch(difference.path()::startsWith));
    }

    private static Optional<Diagnostic> warning(PlanContext planned, Change.Update update) {
        Entries spec = update.after();
        boolean hostPort = hostPorts(spec).stream().anyMatch(hostPorts(update.before())::contains);
        long perNode = hostPort ? 1 : Values.longOf(spec, "max_per_node").orElse(0L);
        if (perNode == 0) {
            return Optional.empty();
        }
        List<Address> active = planned.wanted("node").stream()
                .filter(node -> planned.spec(node)
                        .flatMap(settings -> Values.textOf(settings, "availability"))
                        .orElse("active")
                        .equals("active"))
                .toList();
        long nodes = PlannedNodes.allowed(
                        planned, new Placement(Values.textsOf(spec, "constraints"), List.of(), 0), active)
                .size();
        boolean global = Values.textOf(spec, "mode").filter("global"::equals).isPresent();
        long tasks = global ? nodes : Values.longOf(spec, "replicas").orElse(1L);
        if (tasks == 0 || tasks < nodes * perNode) {
            return Optional.empty();
        }
        String limit = hostPort ? "its port in host mode allows one task a node" : "max_per_node is " + perNode;
        return Optional.of(Diagnostic.warning(
                        "A start-first update has no room for a new task",
                        planned.told(update.address()) + " needs " + tasks + " tasks on " + nodes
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
