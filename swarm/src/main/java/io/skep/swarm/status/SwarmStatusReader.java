package io.skep.swarm.status;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.service.ServiceType;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Asks a manager, and each host for its certificate, how it stands with the swarm. Changes nothing. */
public final class SwarmStatusReader {

    private SwarmStatusReader() {}

    /** What there is to tell; empty where there is no swarm. Fails where there is one and no manager of it answers. */
    public static Optional<SwarmStatus> of(ReadContext window) throws RemoteException, InterruptedException {
        return switch (Managers.find(window)) {
            case Managers.Found.Gone() -> Optional.empty();
            case Managers.Found.Silent(String why, var _) -> throw new RemoteException(why, true);
            case Managers.Found.Reached reached -> Optional.of(told(window, reached));
        };
    }

    private static SwarmStatus told(ReadContext window, Managers.Found.Reached reached)
            throws RemoteException, InterruptedException {
        EngineReader manager = reached.engine();
        List<ObjectNode> nodes = manager.list(ApiPath.to("/nodes"));
        List<ObjectNode> services = manager.list(ApiPath.to("/services"));
        List<ObjectNode> tasks = manager.list(ApiPath.to("/tasks"));
        List<ObjectNode> networks = manager.list(ApiPath.to("/networks"));
        return new SwarmStatus(
                reached.membership().clusterId(),
                manager.host(),
                nodes(window, nodes),
                services(window, services, tasks),
                SubnetUsageCounter.of(networks, services, tasks),
                CertificateExpiry.end(reached.membership()
                        .cluster()
                        .path("TLSInfo")
                        .path("TrustRoot")
                        .asString("")));
    }

    private static List<NodeStatus> nodes(ReadContext window, List<ObjectNode> nodes) throws InterruptedException {
        Map<String, Address> hosts = new TreeMap<>();
        window.outputs("node")
                .forEach((address, outputs) ->
                        Values.textOf(outputs, "node_id").ifPresent(id -> hosts.put(id, address.as("host"))));
        List<NodeStatus> sights = new ArrayList<>();
        for (ObjectNode node : nodes) {
            String id = node.path("ID").asString("");
            Optional<Address> host = Optional.ofNullable(hosts.get(id));
            JsonNode manager = node.path("ManagerStatus");
            JsonNode description = node.path("Description");
            String state = node.path("Status").path("State").asString("unknown");
            sights.add(new NodeStatus(
                    id,
                    description.path("Hostname").asString("?"),
                    host,
                    node.path("Spec").path("Role").asString("").equals("manager"),
                    manager.path("Leader").asBoolean(false),
                    manager.isMissingNode()
                            || manager.path("Reachability").asString("").equals("reachable"),
                    state,
                    node.path("Spec").path("Availability").asString(""),
                    description.path("Engine").path("EngineVersion").asString(""),
                    node.path("Status").path("Addr").asString(""),
                    host.isPresent() && !state.equals("ready") ? trouble(window, host.get()) : "",
                    host.isPresent() ? certificate(window, host.get()) : Optional.empty()));
        }
        sights.sort(java.util.Comparator.comparing(NodeStatus::manager)
                .reversed()
                .thenComparing(NodeStatus::hostname)
                .thenComparing(NodeStatus::id));
        return sights;
    }

    private static String trouble(ReadContext window, Address host) throws InterruptedException {
        try {
            return Membership.of(HostEngines.look(window, host)).trouble().strip();
        } catch (RemoteException silent) {
            return "";
        }
    }

    /** A host that does not answer has been told of by its node's state. */
    private static Optional<Instant> certificate(ReadContext window, Address host) throws InterruptedException {
        try {
            String root =
                    HostEngines.look(window, host).info().path("DockerRootDir").asString("/var/lib/docker");
            return window.look(host)
                    .download(root + "/swarm/certificates/swarm-node.crt")
                    .flatMap(CertificateExpiry::end);
        } catch (RemoteException silent) {
            return Optional.empty();
        }
    }

    private static List<ServiceStatus> services(ReadContext window, List<ObjectNode> services, List<ObjectNode> tasks) {
        List<ServiceStatus> sights = new ArrayList<>();
        for (ObjectNode service : services) {
            JsonNode spec = service.path("Spec");
            String id = service.path("ID").asString("");
            List<ObjectNode> own = tasks.stream()
                    .filter(task -> task.path("ServiceID").asString("").equals(id))
                    .toList();
            sights.add(new ServiceStatus(
                    spec.path("Name").asString(""),
                    ServiceType.ours(window, service),
                    TaskCounts.mode(spec.path("Mode")),
                    TaskCounts.there(spec.path("Mode"), own),
                    TaskCounts.wanted(spec.path("Mode"), own),
                    service.path("UpdateStatus").path("State").asString(""),
                    spec.path("TaskTemplate")
                            .path("ContainerSpec")
                            .path("Image")
                            .asString(""),
                    TaskCounts.mode(spec.path("Mode")).endsWith("job")
                            ? TaskFailures.NONE
                            : TaskFailures.of(own, window.now())));
        }
        sights.sort(java.util.Comparator.comparing(ServiceStatus::name));
        return sights;
    }
}
