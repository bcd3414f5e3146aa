package io.skep.swarm.impact;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanCheck;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.PortListener;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.document.ErrorText;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.network.NetworkType;
import io.skep.swarm.network.SwarmNetwork;
import io.skep.swarm.service.placement.LocalVolumes;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.warning.StackWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Warns if a plan begins to use data, a port or a network name that is in use outside the swarm, as when a Compose project moves
 * into it. Swarm knows nothing of a node's programs, standalone containers and local networks. Sharing can be meant, so the only
 * plan that is refused is one with a task that can start on no node.
 */
public final class StandaloneCollisions implements PlanCheck {
    private static final int MAX_NAMES = 5;

    /**
     * A running container that is no task.
     *
     * @param written the names of the volumes and the paths of the bind mounts that it can write to
     * @param ports the published ports, such as {@code 80/tcp}
     */
    private record Standalone(Address host, String name, Set<String> written, Set<String> ports) {
        static Standalone of(Address host, JsonNode listed) {
            return new Standalone(
                    host,
                    HostContents.nameOf(listed),
                    listed.path("Mounts")
                            .valueStream()
                            .filter(mount -> mount.path("RW").asBoolean(false))
                            .map(mount -> mount.path(
                                            mount.path("Type").asString("").equals("bind") ? "Source" : "Name")
                                    .asString(""))
                            .collect(Collectors.toSet()),
                    listed.path("Ports")
                            .valueStream()
                            .map(port -> port.path("PublicPort").asLong(0) + "/"
                                    + port.path("Type").asString(""))
                            .collect(Collectors.toSet()));
        }
    }

    private record Neighbors(Address host, List<Standalone> containers, List<String> networks, List<PortHolder> ports) {
        boolean isEmpty() {
            return containers.isEmpty() && networks.isEmpty() && ports.isEmpty();
        }
    }

    /** What the plan makes it necessary to look for. */
    private record Sought(boolean containers, List<String> networks, Set<String> ports) {}

    private record NeighborsByHost(List<Neighbors> hosts) {}

    /** The local data that a service begins to write to, and the ports that it begins to publish. */
    private record NewUse(Address service, ServiceSpec spec, List<String> written, List<ServiceSpec.Port> ports) {
        static Optional<NewUse> of(Change change) {
            if (!change.address().is(Kinds.SERVICE)) {
                return Optional.empty();
            }
            return switch (change) {
                case Change.Create create -> between(change.address(), Entries.NONE, create.after());
                case Change.Update update -> between(change.address(), update.before(), update.after());
                case Change.Replace replace -> between(change.address(), replace.before(), replace.after());
                case Change.NoOp _, Change.Delete _, Change.Forget _ -> Optional.empty();
            };
        }

        private static Optional<NewUse> between(Address service, Entries before, Entries after) {
            Entries inUse = whileRunning(before);
            ServiceSpec spec = ServiceSpec.of(whileRunning(after));
            List<String> written = LocalVolumes.unmountedBy(spec, ServiceSpec.of(inUse)).names().stream()
                    .filter(source -> spec.mounts().stream()
                            .anyMatch(mount -> mount.source().is(source)
                                    && !mount.readOnly().is(true)))
                    .toList();
            List<ServiceSpec.Port> ports = ServiceSpec.plainPorts(whileRunning(after)).stream()
                    .filter(port -> port.published().known().orElse(0L) > 0)
                    .filter(Predicate.not(ServiceSpec.plainPorts(inUse)::contains))
                    .toList();
            return Optional.of(new NewUse(service, spec, written, ports))
                    .filter(_ -> !written.isEmpty() || !ports.isEmpty());
        }

        /** A service that is scaled to 0 uses nothing. */
        private static Entries whileRunning(Entries values) {
            ServiceSpec spec = ServiceSpec.of(values);
            return spec.hasLastingTasks() || spec.mode().isJob() ? values : Entries.NONE;
        }
    }

    @Override
    public Optional<Record> surveyChanges(ReadContext context, SurveyScope scope, List<Change> changes)
            throws InterruptedException {
        List<NewUse> uses =
                changes.stream().flatMap(change -> NewUse.of(change).stream()).toList();
        List<String> networks = changes.stream()
                .filter(StandaloneCollisions::createsNetwork)
                .map(change -> ObjectNames.dockerName(change.address()))
                .toList();
        if (uses.isEmpty() && networks.isEmpty()) {
            return Optional.empty();
        }
        Set<String> ports = uses.stream()
                .flatMap(use -> use.ports().stream())
                .map(StandaloneCollisions::published)
                .collect(Collectors.toSet());
        Sought sought = new Sought(!uses.isEmpty(), networks, ports);
        Set<Address> withEngines = Set.copyOf(HostSurvey.withEngines(context, changes));
        SortedSet<Address> hosts = new TreeSet<>(withEngines);
        if (!ports.isEmpty()) {
            hosts.addAll(joiningServers(context, changes));
        }
        List<Neighbors> found = FanOut.map(
                        List.copyOf(hosts),
                        scope.parallelism(),
                        host -> read(context, host, withEngines.contains(host), sought))
                .stream()
                .filter(host -> !host.isEmpty())
                .toList();
        return found.isEmpty() ? Optional.empty() : Optional.of(new NeighborsByHost(found));
    }

    private static boolean createsNetwork(Change change) {
        return change instanceof Change.Create
                && change.address().is(Kinds.NETWORK)
                && !NetworkType.isPredefined(change.address());
    }

    /** Returns the running servers that the plan makes nodes. They may have no engine yet. */
    private static List<Address> joiningServers(ReadContext context, List<Change> changes) {
        return changes.stream()
                .filter(change ->
                        change instanceof Change.Create && change.address().is(Kinds.NODE))
                .map(change -> change.address().host())
                .filter(host -> context.observed(host) instanceof Observed.Present
                        && !context.observed(host).isStopped()
                        && !(context.observed(host.engine()) instanceof Observed.Unreachable))
                .toList();
    }

    private static String published(ServiceSpec.Port port) {
        return port.published().get() + "/" + port.protocol().get();
    }

    private static Neighbors read(ReadContext context, Address host, boolean hasEngine, Sought sought)
            throws InterruptedException {
        List<JsonNode> running = new ArrayList<>();
        List<String> networks = new ArrayList<>();
        try {
            if (hasEngine) {
                EngineReader engine = HostEngines.reader(context, host);
                if (sought.containers()) {
                    engine.list(ApiPath.to("/containers/json")).stream()
                            .filter(HostContents::runs)
                            .forEach(running::add);
                }
                if (!sought.networks().isEmpty()) {
                    SwarmNetwork.listLocal(engine).stream()
                            .map(SwarmNetwork::name)
                            .filter(sought.networks()::contains)
                            .forEach(networks::add);
                }
            }
        } catch (RemoteException e) {
            context.progress(
                    "warning: the containers and networks on " + host.label() + " were not listed: " + ErrorText.of(e));
        }
        List<Standalone> containers = running.stream()
                .filter(listed -> HostContents.isOwners(context, host, listed))
                .map(listed -> Standalone.of(host, listed))
                .toList();
        List<PortHolder> ports = new ArrayList<>();
        containers.forEach(container -> container.ports().stream()
                .filter(sought.ports()::contains)
                .forEach(port -> ports.add(
                        new PortHolder(host, port, "container " + container.name(), Optional.empty(), true))));
        if (!sought.ports().isEmpty()) {
            // A task on the host's network looks like any other program, and the plan may be about to replace it.
            boolean mayBeTask = running.stream()
                    .anyMatch(listed ->
                            listed.at("/HostConfig/NetworkMode").asString("").equals("host")
                                    && !HostContents.isOwners(context, host, listed));
            ports.addAll(readPrograms(context, host, sought.ports(), mayBeTask));
        }
        return new Neighbors(host, containers, networks, ports);
    }

    /** A program on the loopback address counts too, because a published port is bound on all addresses. */
    private static List<PortHolder> readPrograms(
            ReadContext context, Address host, Set<String> ports, boolean mayBeTask) throws InterruptedException {
        try {
            CommandResult result = context.connectReadOnly(host).query(PortListener.COMMAND);
            if (!result.isSuccess() && result.stdout().isBlank()) {
                throw new RemoteException(result.stderr().strip(), false);
            }
            return PortListener.parse(result.stdout()).stream()
                    .filter(listener -> !listener.isDockers() && ports.contains(listener.ports()))
                    .map(listener -> new PortHolder(
                            host,
                            listener.ports(),
                            listener.user(),
                            listener.program(),
                            listener.isIpv4() && listener.program().isPresent() && !mayBeTask))
                    .toList();
        } catch (RemoteException | UserError e) {
            context.progress("warning: the ports in use on " + host.label() + " were not listed: " + e.getMessage());
            return List.of();
        }
    }

    @Override
    public List<Diagnostic> check(PlanContext context) {
        List<Diagnostic> warnings = new ArrayList<>();
        context.survey(NeighborsByHost.class).ifPresent(found -> {
            PlannedSwarm swarm = new PlannedSwarm(context);
            context.desiredAddresses(Kinds.SERVICE).stream()
                    .flatMap(service -> NewUse.of(context.change(service)).stream())
                    .forEach(use -> warnings.addAll(serviceWarnings(swarm, found, use)));
            context.desiredAddresses(Kinds.NETWORK).stream()
                    .filter(network -> createsNetwork(context.change(network)))
                    .forEach(network -> networkWarning(swarm, found, network).ifPresent(warnings::add));
        });
        return warnings;
    }

    private static List<Diagnostic> serviceWarnings(PlannedSwarm swarm, NeighborsByHost found, NewUse use) {
        Placement placement = swarm.placementOf(use.spec());
        List<Neighbors> besideTasks = onNodes(swarm, found, node -> node.mayReceive(placement));
        String service = swarm.context().describe(use.service());
        List<Diagnostic> warnings = new ArrayList<>();
        for (String source : use.written()) {
            describe(besideTasks, container -> container.written().contains(source))
                    .ifPresent(
                            containers -> warnings.add(
                                    StackWarnings.CONTAINER_SHARES_DATA
                                            .about(
                                                    use.service(),
                                                    service + " will write to " + new LocalVolumes(List.of(source))
                                                            + ", and so does " + containers
                                                            + ". Two database servers on one directory corrupt it.")
                                            .withHint(
                                                    "Unless they are made to share it, remove the container before you apply, with"
                                                            + " `docker compose down` or `docker rm -f`. Both keep a named volume, unless given -v.")));
        }
        for (ServiceSpec.Port port : use.ports()) {
            List<PortHolder> holders = (port.isHostMode() ? besideTasks : onNodes(swarm, found, _ -> true))
                    .stream()
                            .flatMap(host -> host.ports().stream())
                            .filter(holder -> holder.port().equals(published(port))
                                    && !holder.isStoppedBefore(use.service(), swarm.context()))
                            .toList();
            if (!holders.isEmpty()) {
                warnings.add(portConflict(swarm, use, port, holders));
            }
        }
        return warnings;
    }

    private static Diagnostic portConflict(
            PlannedSwarm swarm, NewUse use, ServiceSpec.Port port, List<PortHolder> holders) {
        String conflict = swarm.context().describe(use.service()) + " will publish " + published(port)
                + ", which is in use by "
                + Wording.list(
                        holders.stream()
                                .map(PortHolder::describe)
                                .distinct()
                                .sorted()
                                .toList(),
                        MAX_NAMES) + ". ";
        boolean onlyContainers =
                holders.stream().allMatch(holder -> holder.program().isEmpty());
        String remedy = onlyContainers
                ? "Free the port before you apply, or publish another one. `docker rm -f` removes a container."
                : "Stop the program before you apply, with `systemctl disable --now UNIT` or a unit block with running = false"
                        + " and enabled = false that the service depends_on. If you still need it, move it or the service to another port or host.";
        if (port.isHostMode() && takeEveryNode(swarm, use, holders)) {
            return Diagnostic.error("Port is in use", conflict + "Its tasks can start on no node.")
                    .with(List.of(NextStep.manual(remedy)));
        }
        return (onlyContainers ? StackWarnings.CONTAINER_USES_PORT : StackWarnings.PROGRAM_USES_PORT)
                .about(
                        use.service(),
                        conflict
                                + (port.isHostMode()
                                        ? "A task cannot start there."
                                        : "Only one of them gets the traffic there."))
                .withHint(remedy);
    }

    private static boolean takeEveryNode(PlannedSwarm swarm, NewUse use, List<PortHolder> holders) {
        Set<Address> taken = holders.stream()
                .filter(holder -> holder.blocksTasks() && !holder.mayBeStoppedBy(swarm.context()))
                .map(PortHolder::host)
                .collect(Collectors.toSet());
        Placement placement = swarm.placementOf(use.spec());
        return swarm.nodes().stream()
                .filter(node -> node.after().isPresent() && node.mayReceive(placement))
                .allMatch(node -> taken.contains(node.address().host()));
    }

    private static Optional<Diagnostic> networkWarning(PlannedSwarm swarm, NeighborsByHost found, Address network) {
        String name = ObjectNames.dockerName(network);
        List<String> hosts = onNodes(swarm, found, _ -> true).stream()
                .filter(host -> host.networks().contains(name))
                .map(host -> host.host().label())
                .toList();
        if (hosts.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(StackWarnings.LOCAL_NETWORK_NAME
                .about(
                        network,
                        swarm.context().describe(network) + " has the name of a local network on "
                                + Wording.list(hosts, MAX_NAMES) + ". Tasks on the new network cannot start there.")
                .withHint("Remove the local one before you apply, with `docker compose down` or `docker network rm "
                        + name + "`, or choose another name."));
    }

    /** Returns what is on the hosts that are nodes after the plan, keep their machines and pass a test. */
    private static List<Neighbors> onNodes(PlannedSwarm swarm, NeighborsByHost found, Predicate<PlannedNode> test) {
        Set<Address> hosts = swarm.nodes().stream()
                .filter(node -> node.after().isPresent() && !node.hostDestroyed() && test.test(node))
                .map(node -> node.address().host())
                .collect(Collectors.toSet());
        return found.hosts().stream()
                .filter(host -> hosts.contains(host.host()))
                .toList();
    }

    private static Optional<String> describe(List<Neighbors> hosts, Predicate<Standalone> test) {
        List<String> names = hosts.stream()
                .flatMap(host -> host.containers().stream())
                .filter(test)
                .map(container -> "container " + container.name() + " on "
                        + container.host().label())
                .sorted()
                .toList();
        return names.isEmpty() ? Optional.empty() : Optional.of(Wording.list(names, MAX_NAMES));
    }
}
