package io.skep.cli.ui.page;

import io.skep.cli.ui.watch.FleetReadings;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Values;
import io.skep.swarm.node.model.ManualDrain;
import io.skep.swarm.status.NodeStatus;
import io.skep.swarm.status.SwarmOverview;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Combines what the state, the managers and the last refresh say about each host. */
final class HostRows {

    private final State state;
    private final FleetReadings readings;
    private final Map<Address, NodeStatus> nodes = new HashMap<>();
    private final Map<String, NodeStatus> unmanagedNodes = new TreeMap<>();
    private final Map<String, String> engineErrors = new HashMap<>();

    private record Verdict(HostCondition condition, String reason) {
        Verdict(HostCondition condition) {
            this(condition, "");
        }
    }

    HostRows(State state, FleetReadings readings) {
        this.state = state;
        this.readings = readings;
        // The swarm may have been read with an older state, in which a new node had no host yet.
        swarmNodes().forEach(node -> unmanagedNodes.put(node.id(), node));
        state.resources()
                .forEach((address, stored) -> Values.textOf(stored.outputs(), "node_id")
                        .filter(_ -> address.kind().equals("node"))
                        .map(unmanagedNodes::remove)
                        .ifPresent(node -> nodes.put(address.as("host"), node)));
        readings.hosts()
                .value()
                .ifPresent(hosts -> hosts.nodes().forEach(node -> engineErrors.put(node.id(), node.error())));
    }

    List<HostRow> list() {
        return Stream.concat(
                        state.resources().keySet().stream()
                                .filter(address -> address.kind().equals("host"))
                                .map(this::managed),
                        unmanagedNodes.values().stream()
                                .filter(node -> node.host().isEmpty())
                                .map(this::unmanaged))
                .toList();
    }

    private List<NodeStatus> swarmNodes() {
        return readings.overview().map(overview -> overview.status().nodes()).orElse(List.of());
    }

    private HostRow managed(Address host) {
        Optional<NodeStatus> node = Optional.ofNullable(nodes.get(host));
        Verdict verdict = judge(host, node);
        return new HostRow(
                host.toString(),
                host.label(),
                output(host, "name").filter(name -> !name.equals(host.label())).orElse(""),
                output(host, "address").orElse(""),
                state.resource(host)
                        .flatMap(stored -> Values.textOf(stored.spec(), "driver"))
                        .orElse(""),
                node.map(HostRows::role)
                        .or(() -> output(host.as("node"), "role"))
                        .orElse(""),
                node.map(NodeStatus::engineVersion)
                        .filter(version -> !version.isEmpty())
                        .or(() -> output(host.as("engine"), "version"))
                        .orElse(""),
                verdict.condition(),
                verdict.condition().label,
                verdict.condition().tone,
                verdict.reason(),
                node.flatMap(this::details));
    }

    private HostRow unmanaged(NodeStatus node) {
        // A joining node reaches the managers before its ID reaches the journal.
        HostCondition condition = readings.isChanging()
                ? HostCondition.CHANGING
                : isDown(node) ? HostCondition.DOWN : HostCondition.UNMANAGED;
        return new HostRow(
                node.id(),
                node.hostname(),
                "",
                node.address(),
                "",
                role(node),
                node.engineVersion(),
                condition,
                condition.label,
                condition.tone,
                "",
                details(node));
    }

    private Verdict judge(Address host, Optional<NodeStatus> node) {
        boolean pending = Stream.of(host, host.as("engine"), host.as("node"))
                .anyMatch(address ->
                        state.resource(address).filter(ResourceState::isPending).isPresent());
        if (pending && readings.isChanging()) {
            return new Verdict(HostCondition.CHANGING);
        }
        return observedFault(host)
                .or(() -> node.filter(HostRows::isDown)
                        .map(down -> new Verdict(HostCondition.DOWN, engineErrors.getOrDefault(down.id(), ""))))
                .orElseGet(() -> new Verdict(pending ? HostCondition.UNFINISHED : workingCondition(host, node)));
    }

    /** Returns the first fault that the refresh found. Later ones are its consequences. */
    private Optional<Verdict> observedFault(Address host) {
        return observed(host)
                .flatMap(observed -> switch (observed) {
                    case Observed.Absent _ -> Optional.of(new Verdict(HostCondition.MISSING));
                    case Observed.Foreign(String reason, var _) ->
                        Optional.of(new Verdict(HostCondition.FOREIGN, reason));
                    case Observed.Unreachable(String reason, var _) ->
                        Optional.of(new Verdict(HostCondition.UNREACHABLE, reason));
                    case Observed.Present _ ->
                        observed.isStopped() ? Optional.of(new Verdict(HostCondition.STOPPED)) : Optional.empty();
                })
                .or(() -> observed(host.as("engine"))
                        .flatMap(engine -> engine instanceof Observed.Unreachable(String reason, var _)
                                ? Optional.of(new Verdict(HostCondition.UNREACHABLE, reason))
                                : Optional.of(new Verdict(HostCondition.ENGINE_STOPPED))
                                        .filter(_ -> isNot(engine, "running"))))
                .or(() -> observed(host.as("node"))
                        .filter(node -> isNot(node, "joined"))
                        .map(_ -> new Verdict(HostCondition.LEFT)));
    }

    private HostCondition workingCondition(Address host, Optional<NodeStatus> node) {
        if (node.isEmpty() || readings.swarm().error().isPresent()) {
            return observed(host).isPresent() ? HostCondition.RUNNING : HostCondition.UNKNOWN;
        }
        boolean manually = state.resource(host.as("node"))
                .flatMap(stored -> ManualDrain.drainedAt(stored.outputs()))
                .isPresent();
        return switch (node.get().availability()) {
            case "drain" -> manually ? HostCondition.DRAINED_MANUALLY : HostCondition.DRAINED;
            case "pause" -> HostCondition.PAUSED;
            default -> HostCondition.READY;
        };
    }

    private static boolean isNot(Observed observed, String attribute) {
        return observed instanceof Observed.Absent
                || (observed instanceof Observed.Present present
                        && !Values.boolOf(present.values(), attribute).orElse(true));
    }

    private static boolean isDown(NodeStatus node) {
        return !node.state().equals("ready") || !node.reachable();
    }

    private static String role(NodeStatus node) {
        return node.leader() ? "leader" : node.manager() ? "manager" : "worker";
    }

    private Optional<SwarmOverview.NodeDetails> details(NodeStatus node) {
        return readings.overview()
                .flatMap(overview -> Optional.ofNullable(overview.nodes().get(node.id())));
    }

    private Optional<Observed> observed(Address address) {
        return readings.hosts().value().flatMap(hosts -> hosts.observed(address));
    }

    /** Prefers the refreshed output, unless an apply has run since the refresh. */
    private Optional<String> output(Address address, String name) {
        return readings.hosts()
                .value()
                .filter(hosts -> hosts.state().serial() == state.serial())
                .flatMap(hosts -> Values.textOf(hosts.refresh().context().outputs(address), name))
                .or(() -> state.resource(address).flatMap(stored -> Values.textOf(stored.outputs(), name)));
    }
}
