package io.skep.swarm.status;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.SwarmService;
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
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads the swarm's status from a manager, and each node's certificate from its host. Makes no changes. */
public final class SwarmStatusReader {

    private SwarmStatusReader() {}

    /** Returns the status, or empty if there is no swarm. Fails if the swarm exists but no manager responds. */
    public static Optional<SwarmStatus> read(ReadContext context) throws RemoteException, InterruptedException {
        return switch (Managers.find(context)) {
            case Managers.SearchResult.NoSwarm() -> Optional.empty();
            case Managers.SearchResult.Unavailable unavailable -> throw unavailable.error();
            case Managers.SearchResult.Reached reached -> Optional.of(readFromManager(context, reached, true));
        };
    }

    /** Reads the status without querying the other hosts, or returns empty if no manager can report it. */
    public static Optional<SwarmStatus> readFromManagerOnly(ReadContext context)
            throws RemoteException, InterruptedException {
        return Managers.find(context) instanceof Managers.SearchResult.Reached reached
                ? Optional.of(readFromManager(context, reached, false))
                : Optional.empty();
    }

    /** Reads the status. Unless {@code queryHosts} is set, the nodes have no engine error and no certificate. */
    static SwarmStatus readFromManager(ReadContext context, Managers.SearchResult.Reached reached, boolean queryHosts)
            throws RemoteException, InterruptedException {
        EngineReader manager = reached.engine();
        List<List<ObjectNode>> lists = FanOut.map(
                List.of("/nodes", "/services", "/tasks", "/networks"), path -> manager.list(ApiPath.to(path)));
        List<ObjectNode> nodes = lists.get(0);
        List<ObjectNode> services = lists.get(1);
        List<ObjectNode> tasks = lists.get(2);
        List<ObjectNode> networks = lists.get(3);
        return new SwarmStatus(
                reached.membership().clusterId(),
                manager.host(),
                nodeStatuses(context, nodes, queryHosts),
                serviceStatuses(context, services, tasks),
                SubnetUsageCounter.count(networks, services, tasks),
                CertificateExpiry.parse(reached.membership().cluster().trustRoot()));
    }

    private static List<NodeStatus> nodeStatuses(ReadContext context, List<ObjectNode> nodes, boolean queryHosts)
            throws InterruptedException {
        Map<String, Address> hosts = new TreeMap<>();
        context.outputs(Kinds.NODE)
                .forEach((address, outputs) ->
                        Values.textOf(outputs, "node_id").ifPresent(id -> hosts.put(id, address.host())));
        List<NodeStatus> statuses = new ArrayList<>(FanOut.map(nodes, node -> {
            String id = node.path("ID").asString("");
            Optional<Address> host = Optional.ofNullable(hosts.get(id));
            JsonNode managerStatus = node.path("ManagerStatus");
            JsonNode description = node.path("Description");
            String state = node.path("Status").path("State").asString("unknown");
            return new NodeStatus(
                    id,
                    description.path("Hostname").asString("?"),
                    host,
                    node.path("Spec").path("Role").asString("").equals("manager"),
                    managerStatus.path("Leader").asBoolean(false),
                    managerStatus.isMissingNode()
                            || managerStatus.path("Reachability").asString("").equals("reachable"),
                    state,
                    node.path("Spec").path("Availability").asString(""),
                    description.path("Engine").path("EngineVersion").asString(""),
                    node.path("Status").path("Addr").asString(""),
                    queryHosts && host.isPresent() && !state.equals("ready")
                            ? readEngineError(context, host.get())
                            : "",
                    queryHosts && host.isPresent() ? readCertificateExpiry(context, host.get()) : Optional.empty());
        }));
        statuses.sort(java.util.Comparator.comparing(NodeStatus::manager)
                .reversed()
                .thenComparing(NodeStatus::hostname)
                .thenComparing(NodeStatus::id));
        return statuses;
    }

    private static String readEngineError(ReadContext context, Address host) throws InterruptedException {
        try {
            return Membership.of(HostEngines.reader(context, host)).error().strip();
        } catch (RemoteException e) {
            return "";
        }
    }

    /**
     * Returns the expiry time of a node's certificate. An unreachable host yields empty, because its node's state
     * already shows the problem.
     */
    private static Optional<Instant> readCertificateExpiry(ReadContext context, Address host)
            throws InterruptedException {
        try {
            String root = HostEngines.reader(context, host).info().dataRoot();
            return context.connectReadOnly(host)
                    .download(root + "/swarm/certificates/swarm-node.crt")
                    .flatMap(CertificateExpiry::parse);
        } catch (RemoteException e) {
            return Optional.empty();
        }
    }

    private static List<ServiceStatus> serviceStatuses(
            ReadContext context, List<ObjectNode> services, List<ObjectNode> tasks) {
        List<ServiceStatus> statuses = new ArrayList<>();
        Map<String, List<ObjectNode>> tasksByService = tasks.stream()
                .collect(Collectors.groupingBy(task -> task.path("ServiceID").asString("")));
        for (ObjectNode service : services) {
            JsonNode spec = service.path("Spec");
            String id = service.path("ID").asString("");
            // The swarm keeps the complete tasks of a job's earlier runs.
            long run = service.at("/JobStatus/JobIteration/Index").asLong(0);
            List<ObjectNode> serviceTasks = tasksByService.getOrDefault(id, List.of()).stream()
                    .filter(task -> task.at("/JobIteration/Index").asLong(0) == run)
                    .toList();
            statuses.add(new ServiceStatus(
                    spec.path("Name").asString(""),
                    ServiceType.isManaged(context, new SwarmService(service)),
                    TaskCounts.modeName(spec.path("Mode")),
                    TaskCounts.actualCount(spec.path("Mode"), serviceTasks),
                    TaskCounts.desiredCount(spec.path("Mode"), serviceTasks),
                    service.path("UpdateStatus").path("State").asString(""),
                    spec.path("TaskTemplate")
                            .path("ContainerSpec")
                            .path("Image")
                            .asString(""),
                    TaskCounts.modeName(spec.path("Mode")).endsWith("job")
                            ? TaskFailures.NONE
                            : TaskFailures.of(serviceTasks, context.now()),
                    TaskCounts.startError(spec.path("Mode"), serviceTasks)));
        }
        statuses.sort(java.util.Comparator.comparing(ServiceStatus::name));
        return statuses;
    }
}
