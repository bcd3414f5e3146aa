package io.skep.cli.health;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.core.state.State;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Values;
import io.skep.provision.doctor.ContainerNetworking;
import io.skep.provision.doctor.Finding;
import io.skep.swarm.status.NodeStatus;
import io.skep.swarm.status.ServiceStatus;
import io.skep.swarm.status.SwarmStatus;
import io.skep.swarm.status.SwarmStatusReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds health problems in a refreshed cluster. Every resource that skep has finished creating is expected to be
 * working, so the cluster is never reported as healthy while a checked resource is broken (guarantee 15 in {@code
 * docs/architecture.md}).
 */
public record ClusterHealth(State state, ReadContext context) {
    private static final String REPAIR_HINT = "Run `skep plan` to see how apply would repair it";

    /** Returns all problems with hosts, engines, nodes and services, except for unreachable hosts. */
    public List<Finding> findings() throws InterruptedException {
        List<Finding> findings = new ArrayList<>();
        createdHosts().forEach(host -> checkHost(host).ifPresent(findings::add));
        state.resources().values().stream()
                .filter(ResourceState::isPending)
                .forEach(resource -> findings.add(new Finding(
                        true,
                        "apply",
                        "",
                        "an apply has not finished changing " + resource.address(),
                        "Unless that apply is still running, run `skep apply` again")));
        findings.addAll(checkNetworking());
        try {
            SwarmStatusReader.read(context).ifPresent(swarm -> findings.addAll(checkSwarm(swarm)));
        } catch (RemoteException e) {
            findings.add(new Finding(
                    true,
                    "swarm",
                    "",
                    String.valueOf(e.getMessage()),
                    "Restore a quorum of managers, or run `skep swarm recover` if they are permanently lost"));
        }
        return findings;
    }

    /** Returns a finding for each host whose engine is running but whose container networking is broken. */
    public List<Finding> checkNetworking() throws InterruptedException {
        List<Address> hosts =
                createdHosts().stream().filter(this::isEngineRunning).toList();
        return FanOut.map(hosts, this::checkNetworking).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Finding> checkNetworking(Address host) throws InterruptedException {
        try {
            return ContainerNetworking.check(host.label(), context.connectReadOnly(host));
        } catch (RemoteException e) {
            return Optional.of(new Finding(
                    false,
                    "networking",
                    host.label(),
                    String.valueOf(e.getMessage()),
                    "Check the connection to the host"));
        }
    }

    /**
     * Returns the first problem with a host, its engine or its node. Later problems are omitted because they are
     * consequences of the first.
     */
    private Optional<Finding> checkHost(Address host) {
        String name = host.label();
        Address engine = host.as("engine");
        Address node = host.as("node");
        if (context.observed(host) instanceof Observed.Absent) {
            return Optional.of(
                    new Finding(true, "reach", name, "the host is in the state, but no longer exists", REPAIR_HINT));
        }
        if (isCreated(engine) && context.observed(engine) instanceof Observed.Unreachable(String reason, var _)) {
            return Optional.of(new Finding(
                    true,
                    "engine",
                    name,
                    "its engine could not be read: " + reason,
                    "Check the host, and run `journalctl -u docker` on it"));
        }
        if (isCreated(engine) && !isEngineRunning(host)) {
            return Optional.of(new Finding(
                    true,
                    "engine",
                    name,
                    "its engine is not running",
                    "Run `journalctl -u docker` on the host to see why. Run `skep apply` to start the engine"));
        }
        boolean hasLeft = context.observed(node) instanceof Observed.Absent
                || (context.observed(node) instanceof Observed.Present present
                        && !Values.boolOf(present.values(), "joined").orElse(true));
        return isCreated(node) && hasLeft
                ? Optional.of(
                        new Finding(true, "swarm", name, "the host is no longer a node of the swarm", REPAIR_HINT))
                : Optional.empty();
    }

    private static List<Finding> checkSwarm(SwarmStatus swarm) {
        List<Finding> findings = new ArrayList<>();
        for (NodeStatus node : swarm.nodes()) {
            if (!node.state().equals("ready") || !node.reachable()) {
                findings.add(new Finding(
                        node.host().isPresent() || node.manager(),
                        "node",
                        node.name(),
                        "the managers report its node as "
                                + (node.state().equals("ready") ? "unreachable" : node.state()),
                        node.host().isPresent()
                                ? "Check its engine, and its connection to the managers"
                                : "Restore the node, or remove it with `docker node rm " + node.id() + "`"));
            }
        }
        swarm.nodes().stream()
                .filter(node -> node.host().isPresent())
                .collect(Collectors.groupingBy(
                        NodeStatus::hostname, TreeMap::new, Collectors.mapping(NodeStatus::name, Collectors.toList())))
                .forEach((hostname, names) -> {
                    if (names.size() > 1) {
                        findings.add(new Finding(
                                false,
                                "hostname",
                                "",
                                String.join(", ", names) + " share the hostname " + hostname,
                                "Docker's output and node.hostname constraints cannot distinguish them. Give each a unique name"
                                        + " with `hostnamectl set-hostname`, then restart its engine"));
                    }
                });
        for (ServiceStatus service : swarm.services()) {
            service.problems()
                    .forEach(problem -> findings.add(new Finding(
                            false,
                            "service",
                            "",
                            problem,
                            "Run `skep ps " + service.name() + "` and `skep logs " + service.name() + "`")));
        }
        return findings;
    }

    private List<Address> createdHosts() {
        return state.resources().keySet().stream()
                .filter(address -> address.kind().equals("host") && isCreated(address))
                .toList();
    }

    private boolean isCreated(Address address) {
        return state.resource(address)
                .filter(resourceState -> resourceState.status() != ResourceStatus.MAKING
                        && resourceState.status() != ResourceStatus.REMOVING)
                .isPresent();
    }

    private boolean isEngineRunning(Address host) {
        return context.observed(host.as("engine")) instanceof Observed.Present engine
                && Values.boolOf(engine.values(), "running").orElse(true);
    }
}
