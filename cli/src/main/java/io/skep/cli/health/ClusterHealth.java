package io.skep.cli.health;

import io.skep.plans.apply.ReadContext;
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
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;

/** Compares a refreshed cluster with its state: whatever skep has finished creating must be working (guarantee 15). */
public record ClusterHealth(State state, ReadContext window) {
    private static final int PARALLEL = 16;
    private static final String APPLY = "Run skep plan to see how apply would repair it";

    /** Everything that is wrong with hosts, engines, nodes and services, except that a host does not answer. */
    public List<Finding> findings() throws InterruptedException {
        List<Finding> found = new ArrayList<>();
        hosts().forEach(host -> ofHost(host).ifPresent(found::add));
        found.addAll(networking());
        try {
            SwarmStatusReader.of(window).ifPresent(swarm -> found.addAll(ofSwarm(swarm)));
        } catch (RemoteException silent) {
            found.add(new Finding(
                    true,
                    "swarm",
                    "",
                    String.valueOf(silent.getMessage()),
                    "Bring a quorum of managers back, or run skep swarm recover if they are lost"));
        }
        return found;
    }

    /** The hosts with a running engine on which container traffic is broken. */
    public List<Finding> networking() throws InterruptedException {
        List<Address> hosts = hosts().stream().filter(this::engineRuns).toList();
        try (ExecutorService threads =
                Executors.newFixedThreadPool(PARALLEL, Thread.ofVirtual().factory())) {
            List<Finding> found = new ArrayList<>();
            for (Future<Optional<Finding>> answer : threads.invokeAll(hosts.stream()
                    .<Callable<Optional<Finding>>>map(host -> () -> networking(host))
                    .toList())) {
                answer.get().ifPresent(found::add);
            }
            return found;
        } catch (ExecutionException failure) {
            throw new IllegalStateException("the networking check failed", failure.getCause());
        }
    }

    private Optional<Finding> networking(Address host) throws InterruptedException {
        try {
            return ContainerNetworking.check(host.label(), window.look(host));
        } catch (RemoteException failure) {
            return Optional.of(new Finding(
                    false,
                    "networking",
                    host.label(),
                    String.valueOf(failure.getMessage()),
                    "Check the connection to the host"));
        }
    }

    /** The first thing that is broken on a host, since the rest follows from it. */
    private Optional<Finding> ofHost(Address host) {
        String name = host.label();
        Address engine = host.as("engine");
        Address node = host.as("node");
        if (window.seen(host) instanceof Observed.Absent) {
            return Optional.of(
                    new Finding(true, "reach", name, "the host is in the state, but no longer exists", APPLY));
        }
        if (created(engine) && window.seen(engine) instanceof Observed.Unreachable(String why)) {
            return Optional.of(new Finding(
                    true,
                    "engine",
                    name,
                    "its engine could not be read: " + why,
                    "Check the host, and journalctl -u docker on it"));
        }
        if (created(engine) && !engineRuns(host)) {
            return Optional.of(new Finding(
                    true,
                    "engine",
                    name,
                    "its engine is not running",
                    "See why with journalctl -u docker on the host; skep apply starts it"));
        }
        boolean left = window.seen(node) instanceof Observed.Absent
                || (window.seen(node) instanceof Observed.Present present
                        && !Values.boolOf(present.values(), "joined").orElse(true));
        return created(node) && left
                ? Optional.of(new Finding(true, "swarm", name, "it is no longer a node of the swarm", APPLY))
                : Optional.empty();
    }

    private static List<Finding> ofSwarm(SwarmStatus swarm) {
        List<Finding> found = new ArrayList<>();
        for (NodeStatus node : swarm.nodes()) {
            if (!node.state().equals("ready") || !node.reachable()) {
                found.add(new Finding(
                        node.host().isPresent() || node.manager(),
                        "node",
                        node.name(),
                        "the managers report its node as "
                                + (node.state().equals("ready") ? "unreachable" : node.state()),
                        node.host().isPresent()
                                ? "Check its engine, and its connection to the managers"
                                : "Bring it back, or remove it with docker node rm " + node.id()));
            }
        }
        swarm.nodes().stream()
                .filter(node -> node.host().isPresent())
                .collect(Collectors.groupingBy(
                        NodeStatus::hostname, TreeMap::new, Collectors.mapping(NodeStatus::name, Collectors.toList())))
                .forEach((hostname, names) -> {
                    if (names.size() > 1) {
                        found.add(
                                new Finding(
                                        false,
                                        "hostname",
                                        "",
                                        String.join(", ", names) + " share the hostname " + hostname,
                                        "Docker's output and node.hostname constraints cannot tell them apart: give each its own with hostnamectl set-hostname, then restart its engine"));
                    }
                });
        for (ServiceStatus service : swarm.services()) {
            service.problems()
                    .forEach(problem -> found.add(new Finding(
                            false,
                            "service",
                            "",
                            problem,
                            "Run skep ps " + service.name() + " and skep logs " + service.name())));
        }
        return found;
    }

    private List<Address> hosts() {
        return state.resources().keySet().stream()
                .filter(address -> address.kind().equals("host") && created(address))
                .toList();
    }

    private boolean created(Address address) {
        return state.recorded(address)
                .filter(recorded -> recorded.progress() != ResourceStatus.MAKING && recorded.progress() != ResourceStatus.REMOVING)
                .isPresent();
    }

    private boolean engineRuns(Address host) {
        return window.seen(host.as("engine")) instanceof Observed.Present engine
                && Values.boolOf(engine.values(), "running").orElse(true);
    }
}
