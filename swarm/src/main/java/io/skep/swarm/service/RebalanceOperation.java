package io.skep.swarm.service;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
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
 * @param remarks one message for each uneven or explicitly named service that is skipped, and for each service that
 *     would leave data behind
 */
public record RebalanceOperation(List<Uneven> uneven, List<String> remarks) {
    public RebalanceOperation {
        uneven = List.copyOf(uneven);
        remarks = List.copyOf(remarks);
    }

    /**
     * A service whose tasks are unevenly spread.
     *
     * @param tasks the task count of each eligible node, by hostname
     * @param how a summary of its update settings, such as {@code start-first, 1 at a time}
     */
    public record Uneven(Address address, SortedMap<String, Long> tasks, String how) {}

    /**
     * Queries a manager for unevenly spread services. Fails if no manager responds.
     *
     * @param named service names or addresses, or an empty collection for all services that skep manages
     */
    public static RebalanceOperation of(ReadContext window, State state, Collection<String> named)
            throws RemoteException, InterruptedException {
        EngineReader manager = switch (Managers.find(window)) {
            case Managers.Found.Gone() -> throw new UserError("There is nothing to rebalance because the swarm does not exist.");
            case Managers.Found.Silent(String why, var _) -> throw new RemoteException(why, true);
            case Managers.Found.Reached reached -> reached.engine();
        };
        List<ObjectNode> nodes = manager.list(ApiPath.to("/nodes"));
        List<ObjectNode> tasks = manager.list(ApiPath.to("/tasks"));
        List<ObjectNode> services = manager.list(ApiPath.to("/services"));
        List<Uneven> uneven = new ArrayList<>();
        List<String> remarks = new ArrayList<>();
        for (Address address : chosen(window, state, services, named)) {
            ObjectNode service = services.stream()
                    .filter(each -> called(each, ObjectNames.docker(address)))
                    .findFirst()
                    .orElseThrow();
            TaskSpread spread = TaskSpread.of(service, nodes, tasks);
            Optional<String> why =
                    passedOver(service, spread, state.recorded(address).orElseThrow());
            if (why.isPresent() && (!named.isEmpty() || !spread.even())) {
                remarks.add("service " + ObjectNames.docker(address) + " " + why.get());
            } else if (why.isEmpty() && !spread.even()) {
                uneven.add(new Uneven(address, names(spread, nodes), how(service.path("Spec"))));
                LocalVolumes volumes = LocalVolumes.of(service.path("Spec"));
                if (!volumes.isEmpty()) {
                    remarks.add("service " + ObjectNames.docker(address) + " uses " + volumes + ", so a task that moves to another node starts without that data");
                }
            }
        }
        return new RebalanceOperation(uneven, remarks);
    }

    /** Returns one step per service, to be run in sequence. */
    public List<Step> steps(State state) {
        return uneven.stream()
                .<Step>map(each -> new RespreadService(
                        each.address(),
                        Optional.ofNullable(state.resources().get(each.address()))
                                .map(ResourceState::spec)
                                .orElse(Entries.NONE)))
                .toList();
    }

    /**
     * Returns the selected services that are in the state, exist in the swarm and are managed by skep. Naming any other
     * service is an error.
     */
    private static List<Address> chosen(
            ReadContext window, State state, List<ObjectNode> services, Collection<String> named) {
        List<Address> ours = state.resources().keySet().stream()
                .filter(address -> address.kind().equals("service"))
                .filter(address -> services.stream()
                        .anyMatch(each -> called(each, ObjectNames.docker(address)) && ServiceType.ours(window, each)))
                .toList();
        if (named.isEmpty()) {
            return ours;
        }
        List<Address> chosen = new ArrayList<>();
        for (String name : named) {
            chosen.add(ours.stream()
                    .filter(each ->
                            each.toString().equals(name) || ObjectNames.docker(each).equals(name))
                    .findFirst()
                    .orElseThrow(() -> new UserError(
                            services.stream().anyMatch(each -> called(each, name))
                                    ? "Cannot rebalance service " + name + " because skep does not manage it."
                                    : "Service " + name + " does not exist.")));
        }
        return chosen.stream().distinct().toList();
    }

    private static Optional<String> passedOver(ObjectNode service, TaskSpread spread, ResourceState recorded) {
        if (!service.path("Spec").path("Mode").has("Replicated")) {
            return Optional.of("is skipped because it is not a replicated service");
        }
        if (PausedUpdate.halted(service)) {
            return Optional.of("is skipped because its last update failed. Run `skep apply` to fix it");
        }
        boolean settled = Values.textOf(recorded.outputs(), RespreadService.SETTLED)
                .filter(spread.fingerprint()::equals)
                .isPresent();
        return settled
                ? Optional.of("is unevenly spread, but the swarm chose this placement in the last rebalance")
                : Optional.empty();
    }

    private static SortedMap<String, Long> names(TaskSpread spread, List<ObjectNode> nodes) {
        SortedMap<String, Long> names = new TreeMap<>();
        nodes.forEach(node -> Optional.ofNullable(
                        spread.counts().get(node.path("ID").asString("")))
                .ifPresent(count ->
                        names.put(node.path("Description").path("Hostname").asString("?"), count)));
        return names;
    }

    private static String how(JsonNode spec) {
        JsonNode update = spec.path("UpdateConfig");
        long parallelism = update.path("Parallelism").asLong(1);
        return update.path("Order").asString("stop-first") + ", "
                + (parallelism == 0 ? "all at once" : parallelism + " at a time");
    }

    private static boolean called(JsonNode service, String name) {
        return service.path("Spec").path("Name").asString("").equals(name);
    }
}
