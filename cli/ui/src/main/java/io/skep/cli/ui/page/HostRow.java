package io.skep.cli.ui.page;

import io.skep.cli.health.ClusterHealth;
import io.skep.cli.health.HealthInputs;
import io.skep.cli.health.HostHealth;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.text.value.Values;
import io.skep.provision.problem.Problem;
import io.skep.swarm.health.NodeStatus;
import io.skep.swarm.health.SwarmOverview;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A host of the state, or a node that skep does not manage.
 *
 * @param id the resource address, or the ID of an unmanaged node
 * @param alias the host's own name, such as its hostname, if that differs from its name in the topology
 * @param role {@code leader}, {@code manager} or {@code worker}; empty outside a swarm
 * @param engine the version of Docker Engine
 * @param reason why the host is in this condition, if that is known
 */
record HostRow(
        String id,
        String name,
        String alias,
        String address,
        String driver,
        String role,
        String engine,

        String status,
        Tone tone,
        String reason,
        Optional<SwarmOverview.NodeDetails> node) {

    static List<HostRow> list(ClusterHealth health, Map<String, SwarmOverview.NodeDetails> details) {
        return Stream.concat(
                        health.hosts().stream().map(host -> managed(host, health.inputs(), details)),
                        health.unmanagedNodes().stream().map(node -> unmanaged(node, health, details)))
                .toList();
    }

    private static HostRow managed(
            HostHealth host, HealthInputs inputs, Map<String, SwarmOverview.NodeDetails> details) {
        Address address = host.address();
        return new HostRow(
                address.toString(),
                address.label(),
                host.name().equals(address.label()) ? "" : host.name(),
                output(inputs, address, "address"),
                inputs.state()
                        .resource(address)
                        .flatMap(stored -> HostOutputs.of(stored.spec()).driver())
                        .orElse(""),
                host.node().map(NodeStatus::role).orElseGet(() -> output(inputs, address.node(), "role")),
                host.node()
                        .map(NodeStatus::engineVersion)
                        .filter(version -> !version.isEmpty())
                        .orElseGet(() -> output(inputs, address.engine(), "version")),
                host.condition().label(),
                host.condition().severity().map(Tone::of).orElseGet(() -> switch (host.condition()) {
                    case CHANGING -> Tone.BUSY;
                    case RUNNING, READY -> Tone.OK;
                    default -> Tone.IDLE;
                }),
                host.detail(),
                host.node().map(node -> details.get(node.id())));
    }

    private static HostRow unmanaged(
            NodeStatus node, ClusterHealth health, Map<String, SwarmOverview.NodeDetails> details) {
        return new HostRow(
                node.id(),
                node.hostname(),
                /* alias= */ "",
                node.address(),
                /* driver= */ "",
                node.role(),
                node.engineVersion(),
                node.isUp() ? "unmanaged" : "down",
                Tone.of(health, Problem.SubjectKind.NODE, node.id()).orElse(Tone.IDLE),
                /* reason= */ "",
                Optional.ofNullable(details.get(node.id())));
    }

    /**
     * Returns an output of a resource, or an empty string. The value comes from the last refresh. If that refresh has
     * no value, or an apply has run since, the value comes from the state.
     */
    private static String output(HealthInputs inputs, Address address, String name) {
        return inputs.cluster()
                .filter(cluster -> cluster.state().serial() == inputs.state().serial())
                .flatMap(cluster -> Values.textOf(cluster.refresh().context().outputs(address), name))
                .or(() -> inputs.storedOutput(address, name))
                .orElse("");
    }
}
