package io.skep.swarm.impact;

import static io.skep.plans.warning.ProgressWarnings.CHECK_SKIPPED;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.PortListener;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.ListedContainer;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.network.SwarmNetwork;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The containers, networks and ports that are in use on a host outside the swarm, for {@link
 * StandaloneCollisions}. Anything that cannot be read is left out, with a warning.
 *
 * @param containers the standalone containers that run, or will once the engine restarts
 * @param predecessors the containers of Compose that have anonymous volumes, including stopped ones
 * @param networks the names of the local networks that the query asks for
 * @param ports what holds the ports that the query asks for
 */
record HostUsage(
        Address host,
        List<HostUsage.Standalone> containers,
        List<ComposePredecessor> predecessors,
        List<String> networks,
        List<PortHolder> ports) {

    /**
     * What to look for. A plan reads no more than its changes can collide with.
     *
     * @param containers whether to list the containers
     * @param networks the names of the networks that the plan creates
     * @param ports the ports that the plan begins to publish, such as {@code 80/tcp}
     */
    record Query(boolean containers, List<String> networks, Set<String> ports) {

        /** Returns the part of this query that a host without an engine can answer. */
        Query onlyPorts() {
            return new Query(/* containers= */ false, List.of(), ports);
        }
    }

    /**
     * A container that is no task.
     *
     * @param written the names of the volumes and the paths of the bind mounts that it can write to
     */
    record Standalone(String name, Set<String> written, boolean isRunning) {}

    static HostUsage read(ReadContext context, Address host, Query query) throws InterruptedException {
        List<ListedContainer> listed = new ArrayList<>();
        List<String> networks = new ArrayList<>();
        List<Standalone> containers = new ArrayList<>();
        try {
            if (query.containers() || !query.networks().isEmpty()) {
                EngineReader engine = HostEngines.reader(context, host);
                if (query.containers()) {
                    listed.addAll(engine.containers(/* all= */ true));
                }
                networks.addAll(readNetworks(engine, query.networks()));
                for (ListedContainer container : listed) {
                    Set<String> written = container.writableSources();
                    if (!written.isEmpty()
                            && HostContents.isStandalone(context, host, container)
                            && container.startsWithEngine(engine)) {
                        containers.add(new Standalone(container.name(), written, /* isRunning= */ false));
                    }
                }
            }
        } catch (RemoteException e) {
            context.warnNow(
                    CHECK_SKIPPED,
                    "the containers and networks on " + host.label() + " were not listed: " + FailureMessage.of(e));
        }

        List<PortHolder> ports = new ArrayList<>();
        // A task on the host's network listens like any other program, and the plan may be about to
        // replace that task. So if the host has such a task, no listener is certain to block the
        // new tasks.
        boolean programMayBeTask = false;
        for (ListedContainer container :
                listed.stream().filter(ListedContainer::isRunning).toList()) {
            if (HostContents.isStandalone(context, host, container)) {
                containers.add(new Standalone(container.name(), container.writableSources(), /* isRunning= */ true));
                container.publishedPorts().stream()
                        .filter(query.ports()::contains)
                        .forEach(port -> ports.add(PortHolder.container(host, port, container.name())));
            } else if (container.usesHostNetwork()) {
                programMayBeTask = true;
            }
        }
        for (PortListener listener : readListeners(context, host, query.ports())) {
            boolean blocksTasks = listener.isIpv4() && listener.program().isPresent() && !programMayBeTask;
            ports.add(new PortHolder(host, listener.ports(), listener.user(), listener.program(), blocksTasks));
        }
        List<ComposePredecessor> predecessors = listed.stream()
                .filter(container -> HostContents.isStandalone(context, host, container))
                .flatMap(container -> ComposePredecessor.of(host, container).stream())
                .toList();
        return new HostUsage(host, containers, predecessors, networks, ports);
    }

    private static List<String> readNetworks(EngineReader engine, List<String> names)
            throws RemoteException, InterruptedException {
        if (names.isEmpty()) {
            return List.of();
        }
        return SwarmNetwork.listLocal(engine).stream()
                .map(SwarmNetwork::name)
                .filter(names::contains)
                .toList();
    }

    /**
     * Returns the programs other than Docker that listen on these ports. A program on the loopback
     * address counts too, because a published port is bound on all addresses.
     */
    private static List<PortListener> readListeners(ReadContext context, Address host, Set<String> ports)
            throws InterruptedException {
        if (ports.isEmpty()) {
            return List.of();
        }
        try {
            CommandResult result = context.connectReadOnly(host).query(PortListener.COMMAND);
            if (!result.isSuccess() && result.stdout().isBlank()) {
                throw new RemoteException(result.stderr().strip(), /* retryable= */ false);
            }
            return PortListener.parse(result.stdout()).stream()
                    .filter(listener -> !listener.isDockers() && ports.contains(listener.ports()))
                    .toList();
        } catch (RemoteException | UserError e) {
            context.warnNow(
                    CHECK_SKIPPED, "the ports in use on " + host.label() + " were not listed: " + e.getMessage());
            return List.of();
        }
    }

    boolean isEmpty() {
        return containers.isEmpty() && predecessors.isEmpty() && networks.isEmpty() && ports.isEmpty();
    }

    /** Describes the containers that can write to a volume or a path, as in {@code container db on w1}. */
    List<String> writersOf(String source) {
        // The engine lists a path without repeated or trailing slashes.
        String cleaned = source.replaceAll("/+", "/").replaceFirst("(?<=.)/$", "");
        return containers.stream()
                .filter(container -> container.written().contains(cleaned))
                .map(container -> "container " + container.name() + " on " + host.label()
                        + (container.isRunning() ? "" : " (stopped, but it restarts with the engine)"))
                .toList();
    }
}
