package io.skep.swarm.service;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.service.placement.LocalVolumes;
import io.skep.swarm.service.placement.TaskSpread;
import io.skep.swarm.service.rollout.PausedUpdate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Finds the services whose tasks are unevenly spread, and builds the steps that reschedule them.
 *
 * @param uneven the services to rebalance
 * @param notes one message for each uneven or explicitly named service that is skipped, and for each service that
 *     would leave data behind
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
     * @param updatePolicy a summary of its update settings, such as {@code start-first, 1 at a time}
     */
    public record UnevenService(Address address, SortedMap<String, Long> taskCounts, String updatePolicy) {}

    /**
     * Queries a manager for unevenly spread services. Fails if no manager responds.
     *
     * @param requested service names or addresses, or an empty collection for all services that skep manages
     */
    public static RebalanceOperation of(ReadContext context, State state, Collection<String> requested)
            throws RemoteException, InterruptedException {
        EngineReader manager = switch (Managers.find(context)) {
            case Managers.SearchResult.NoSwarm() ->
                throw new UserError("There is nothing to rebalance because the swarm does not exist.");
            case Managers.SearchResult.Unavailable unavailable -> throw unavailable.error();
            case Managers.SearchResult.Reached reached -> reached.engine();
        };
        List<ObjectNode> nodes = manager.list(ApiPath.to("/nodes"));
        List<ObjectNode> tasks = manager.list(ApiPath.to("/tasks"));
        List<ObjectNode> services = manager.list(ApiPath.to("/services"));
        List<UnevenService> uneven = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        for (Address address : selectServices(context, state, services, requested)) {
            ObjectNode service = services.stream()
                    .filter(candidate -> hasName(candidate, ObjectNames.dockerName(address)))
                    .findFirst()
                    .orElseThrow();
            TaskSpread spread = TaskSpread.of(service, nodes, tasks);
            Optional<String> reason =
                    skipReason(service, spread, state.resource(address).orElseThrow());
            if (reason.isPresent() && (!requested.isEmpty() || !spread.even())) {
                notes.add("service " + ObjectNames.dockerName(address) + " " + reason.get());
            } else if (reason.isEmpty() && !spread.even()) {
                uneven.add(new UnevenService(
                        address, countsByHostname(spread, nodes), updatePolicy(service.path("Spec"))));
                LocalVolumes volumes = LocalVolumes.of(service.path("Spec"));
                if (!volumes.isEmpty()) {
                    notes.add("service " + ObjectNames.dockerName(address) + " uses " + volumes
                            + ", so a task that moves to another node starts without that data");
                }
            }
        }
        return new RebalanceOperation(uneven, notes);
    }

    /** Returns one step per service, to be run in sequence. */
    public List<Step> steps(State state) {
        return uneven.stream()
                .<Step>map(candidate -> new RespreadService(
                        candidate.address(),
                        Optional.ofNullable(state.resources().get(candidate.address()))
                                .map(ResourceState::spec)
                                .orElse(Entries.NONE)))
                .toList();
    }

    /**
     * Returns the selected services that are in the state, exist in the swarm and are managed by skep. Naming any other
     * service is an error.
     */
    private static List<Address> selectServices(
            ReadContext context, State state, List<ObjectNode> services, Collection<String> requested) {
        List<Address> managed = state.resources().keySet().stream()
                .filter(address -> address.is(Kinds.SERVICE))
                .filter(address -> services.stream()
                        .anyMatch(candidate -> hasName(candidate, ObjectNames.dockerName(address))
                                && ServiceType.isManaged(context, candidate)))
                .toList();
        if (requested.isEmpty()) {
            return managed;
        }
        List<Address> selected = new ArrayList<>();
        for (String name : requested) {
            selected.add(managed.stream()
                    .filter(candidate -> candidate.toString().equals(name)
                            || ObjectNames.dockerName(candidate).equals(name))
                    .findFirst()
                    .orElseThrow(() -> new UserError(
                            services.stream().anyMatch(candidate -> hasName(candidate, name))
                                    ? "Cannot rebalance service " + name + " because skep does not manage it."
                                    : "Service " + name + " does not exist.")));
        }
        return selected.stream().distinct().toList();
    }

    private static Optional<String> skipReason(ObjectNode service, TaskSpread spread, ResourceState resourceState) {
        if (!service.path("Spec").path("Mode").has("Replicated")) {
            return Optional.of("is skipped because it is not a replicated service");
        }
        if (PausedUpdate.isPausedOrRolledBack(service)) {
            return Optional.of("is skipped because its last update failed. Run `skep apply` to fix it");
        }
        boolean accepted = Values.textOf(resourceState.outputs(), RespreadService.ACCEPTED_SPREAD)
                .filter(spread.fingerprint()::equals)
                .isPresent();
        return accepted
                ? Optional.of("is unevenly spread, but the swarm chose this placement in the last rebalance")
                : Optional.empty();
    }

    private static SortedMap<String, Long> countsByHostname(TaskSpread spread, List<ObjectNode> nodes) {
        SortedMap<String, Long> counts = new TreeMap<>();
        nodes.forEach(node -> Optional.ofNullable(
                        spread.counts().get(node.path("ID").asString("")))
                .ifPresent(count ->
                        counts.put(node.path("Description").path("Hostname").asString("?"), count)));
        return counts;
    }

    private static String updatePolicy(JsonNode spec) {
        JsonNode update = spec.path("UpdateConfig");
        long parallelism = update.path("Parallelism").asLong(1);
        return update.path("Order").asString("stop-first") + ", "
                + (parallelism == 0 ? "all at once" : parallelism + " at a time");
    }

    private static boolean hasName(JsonNode service, String name) {
        return service.path("Spec").path("Name").asString("").equals(name);
    }
}
