package io.skep.swarm.service;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.command.ChosenSteps;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.ObjectOutputs;
import io.skep.swarm.engineapi.document.ServiceMode;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.NodeOutputs;
import io.skep.swarm.service.placement.TaskSpread;
import io.skep.swarm.service.task.ServiceLookup;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Finds the services whose tasks are unevenly spread, and builds the steps that reschedule them.
 *
 * @param uneven the services to rebalance
 * @param notes one message for each uneven or explicitly named service that is skipped
 */
public record RebalanceOperation(List<UnevenService> uneven, List<String> notes) {
    public RebalanceOperation {
        uneven = List.copyOf(uneven);
        notes = List.copyOf(notes);
    }

    /**
     * A service whose tasks are unevenly spread.
     *
     * @param taskCounts the task count of each eligible node, by hostname
     * @param tasksByHost the same counts, by the hosts' names in the topology
     * @param updatePolicy a summary of its update settings, such as {@code start-first, 1 at a time}
     */
    public record UnevenService(
            Address address,
            SortedMap<String, Long> taskCounts,
            SortedMap<String, Long> tasksByHost,
            String updatePolicy) {}

    /**
     * Queries a manager for unevenly spread services. Fails if no manager responds.
     *
     * @param requested service names or addresses, or an empty collection for all services that skep manages
     */
    public static RebalanceOperation of(ReadContext context, State state, Collection<String> requested)
            throws RemoteException, InterruptedException {
        EngineReader manager = Managers.require(context)
                .orElseThrow(() -> new UserError("There is nothing to rebalance because the swarm does not exist."))
                .engine();
        List<NodeView> nodes = manager.nodes();
        List<SwarmTask> tasks = SwarmTask.list(manager);
        Map<String, SwarmService> services = new HashMap<>();
        SwarmService.list(manager).forEach(service -> services.put(service.name(), service));
        List<UnevenService> uneven = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        for (Address address : selectServices(context, state, services, requested)) {
            SwarmService service = Objects.requireNonNull(services.get(ObjectNames.dockerName(address)));
            TaskSpread spread = TaskSpread.of(service, nodes, tasks);
            Optional<String> reason =
                    skipReason(service, spread, state.resource(address).orElseThrow());
            if (reason.isPresent() && (!requested.isEmpty() || !spread.even())) {
                notes.add("service " + service.name() + " " + reason.get());
            } else if (reason.isEmpty() && !spread.even()) {
                uneven.add(new UnevenService(
                        address,
                        counts(spread, nodes, NodeView::displayName),
                        counts(spread, nodes, node -> NodeOutputs.nameOf(context, node)),
                        updatePolicy(service)));
            }
        }
        return new RebalanceOperation(uneven, notes);
    }

    /** Returns one step per service, to be run in sequence. */
    public ChosenSteps steps(State state) {
        return ChosenSteps.inOrder(uneven.stream()
                .<Step>map(candidate -> new RespreadService(
                        candidate.address(),
                        Optional.ofNullable(state.resources().get(candidate.address()))
                                .map(ResourceState::spec)
                                .map(OpaqueValues::withoutMasked)
                                .orElse(Entries.NONE)))
                .toList());
    }

    /**
     * Returns the selected services that are in the state, exist in the swarm and are managed by skep. Naming any other
     * service is an error.
     */
    private static List<Address> selectServices(
            ReadContext context, State state, Map<String, SwarmService> services, Collection<String> requested) {
        List<Address> managed = Address.ofKind(state.resources(), Kinds.SERVICE).keySet().stream()
                .filter(address -> Optional.ofNullable(services.get(ObjectNames.dockerName(address)))
                        .filter(service -> ServiceType.isManaged(context, service))
                        .isPresent())
                .toList();
        if (requested.isEmpty()) {
            return managed;
        }
        ServiceLookup lookup = new ServiceLookup(List.copyOf(services.values()));
        List<Address> selected = new ArrayList<>();
        for (String argument : requested) {
            String name = lookup.require(argument).name();
            selected.add(managed.stream()
                    .filter(candidate -> ObjectNames.dockerName(candidate).equals(name))
                    .findFirst()
                    .orElseThrow(() ->
                            new UserError("Cannot rebalance service " + name + " because skep does not manage it.")));
        }
        return selected.stream().distinct().toList();
    }

    private static Optional<String> skipReason(SwarmService service, TaskSpread spread, ResourceState resourceState) {
        if (service.mode() != ServiceMode.REPLICATED) {
            return Optional.of("is skipped because it is not a replicated service");
        }
        if (service.hasFailedUpdate()) {
            return Optional.of("is skipped because its last update failed. Run `skep apply` to fix it");
        }
        return ObjectOutputs.of(resourceState.outputs()).acceptedSpread().equals(spread.fingerprint())
                ? Optional.of("is unevenly spread, but the swarm chose this placement in the last rebalance")
                : Optional.empty();
    }

    private static SortedMap<String, Long> counts(
            TaskSpread spread, List<NodeView> nodes, Function<NodeView, String> name) {
        SortedMap<String, Long> counts = new TreeMap<>();
        nodes.forEach(node -> Optional.ofNullable(spread.counts().get(node.id()))
                .ifPresent(count -> counts.put(name.apply(node), count)));
        return counts;
    }

    private static String updatePolicy(SwarmService service) {
        long parallelism = service.updateParallelism();
        return service.updateOrder() + ", " + (parallelism == 0 ? "all at once" : parallelism + " at a time");
    }
}
