package io.skep.swarm.node.outage;

import static io.skep.swarm.node.outage.UnbearableOutages.names;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.effect.DrainPurpose;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.Exemption;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.manager.NodeOutputs;
import io.skep.swarm.manager.NodeSpec;
import io.skep.swarm.node.drain.DisplacedService;
import io.skep.swarm.service.placement.SwarmSnapshot;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Gatherers;

/**
 * Refuses the drains of a command if they would leave a service short of tasks, or take out a manager that the swarm cannot spare.
 * An apply is not refused for that: its tasks may have moved since the plan, so its steps warn instead.
 */
final class UnbearableDrains {
    private final PlanContext context;
    private final Optional<SwarmSnapshot> survey;

    UnbearableDrains(PlanContext context) {
        this.context = context;
        this.survey = context.survey(SwarmSnapshot.class)
                .filter(swarm -> context.isCommand() && swarm.tasks().isPresent());
    }

    /** Returns the error for the first drain that the swarm cannot bear. */
    Optional<Diagnostic> check() {
        if (survey.isEmpty() || context.isExempt(Exemption.MISSING_TASKS)) {
            return Optional.empty();
        }
        return checkLasting(CommandTurns.drained(context, DrainPurpose.AVAILABILITY))
                .or(() -> CommandTurns.drained(context, DrainPurpose.RESTART).stream()
                        .flatMap(node -> checkRestart(node).stream())
                        .findFirst());
    }

    /** Returns whether the services keep their tasks if these turns run {@code batch} at a time. */
    boolean allowsBatches(List<Turn> turns, int batch) {
        return survey.isEmpty()
                || turns.stream()
                        .map(Turn::node)
                        .gather(Gatherers.windowFixed(batch))
                        .allMatch(
                                nodes -> shortfalls(nodes, /* lasting= */ false).isEmpty());
    }

    private Optional<Diagnostic> checkLasting(List<Address> nodes) {
        if (nodes.isEmpty()) {
            return Optional.empty();
        }
        boolean powersOff =
                !context.effects().subjects(Effect.StopsMachine.class).isEmpty();
        String anyway = powersOff
                ? "To drain the nodes anyway, run `skep drain` with -force first."
                : "To drain anyway, run the command again with -force.";
        return missingManagers(nodes)
                .flatMap(reason -> refusal(nodes, List.of(reason), anyway))
                .or(() -> refusal(
                        nodes,
                        shortfalls(nodes, /* lasting= */ true),
                        "Make room for the tasks on other nodes first. A volume moves when you change its `host`, or that of its service.\n"
                                + anyway));
    }

    private Optional<Diagnostic> checkRestart(Address node) {
        return NodeSpec.desired(context, node).isDrained()
                ? Optional.empty()
                : refusal(
                        List.of(node),
                        shortfalls(List.of(node), /* lasting= */ false),
                        "To accept that those tasks are down until the host is back, run the command again with -force.");
    }

    private List<String> shortfalls(List<Address> nodes, boolean lasting) {
        Set<String> managed = ObjectNames.dockerNames(context.addresses(Kinds.SERVICE));
        return DisplacedService.shortfalls(
                survey.orElseThrow(),
                service -> managed.contains(service.name()),
                ids(nodes),
                ids(context.effects().subjects(Effect.ActivatesNode.class)),
                lasting);
    }

    /** A drain costs no vote. But a manager is drained for work on it, which the quorum could not bear. */
    private Optional<String> missingManagers(List<Address> nodes) {
        PlannedQuorum quorum = PlannedQuorum.observed(context);
        PlannedQuorum inService = quorum.withDown(nodes);
        List<Address> silent = quorum.managers().stream()
                .filter(manager -> context.reachability(manager.host()).isSilent()
                        || context.reachability(manager.host()).isStopped())
                .filter(manager -> !nodes.contains(manager))
                .toList();
        return silent.isEmpty() || inService.holds()
                ? Optional.empty()
                : Optional.of("there is no answer from " + names(silent) + ", so only "
                        + inService.reachable().size() + " of "
                        + quorum.managers().size() + " managers would stay in service");
    }

    private List<String> ids(Collection<Address> nodes) {
        return nodes.stream()
                .flatMap(node -> NodeOutputs.of(context.storedOutputs(node)).nodeId().stream())
                .toList();
    }

    private static Optional<Diagnostic> refusal(List<Address> nodes, List<String> reasons, String hint) {
        return reasons.isEmpty()
                ? Optional.empty()
                : Optional.of(Diagnostic.error(
                                "The swarm cannot spare " + names(nodes),
                                "Nothing was changed: " + String.join("; ", reasons) + ".")
                        .withHint(hint));
    }
}
