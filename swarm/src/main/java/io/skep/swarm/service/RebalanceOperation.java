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
 * The operation that spreads unevenly placed tasks anew.
 *
 * @param uneven the services that it is about
 * @param remarks services that are passed over although they are uneven or were named, each with why; and those that would
 *     leave data behind
 */
public record RebalanceOperation(List<Uneven> uneven, List<String> remarks) {
    public RebalanceOperation {
        uneven = List.copyOf(uneven);
        remarks = List.copyOf(remarks);
    }

    /**
     * A service whose tasks are unevenly spread.
     *
     * @param tasks how many there are, by the name of each node that may have them
     * @param how its update settings in words: {@code start-first, 1 at a time}
     */
    public record Uneven(Address address, SortedMap<String, Long> tasks, String how) {}

    /**
     * Looks for them through a manager; fails where none answers.
     *
     * @param named by name or address; empty for all services that skep made or took up
     */
    public static RebalanceOperation of(ReadContext window, State state, Collection<String> named)
            throws RemoteException, InterruptedException {
        EngineReader manager = switch (Managers.find(window)) {
            case Managers.Found.Gone() -> throw new UserError("There is no swarm, and so nothing to rebalance.");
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
                    remarks.add("service " + ObjectNames.docker(address) + " uses " + volumes
                            + ", and a task that moves starts without that data");
                }
            }
        }
        return new RebalanceOperation(uneven, remarks);
    }

    /** The steps, one service after the other. */
    public List<Step> steps(State state) {
        return uneven.stream()
                .<Step>map(each -> new RespreadService(
                        each.address(),
                        Optional.ofNullable(state.resources().get(each.address()))
                                .map(ResourceState::spec)
                                .orElse(Entries.NONE)))
                .toList();
    }

    /** Those of ours that are recorded and there; one that is named and is none of these is an error. */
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
                                    ? "skep neither made nor took up the service " + name + ", and leaves it alone."
                                    : "There is no service " + name + ".")));
        }
        return chosen.stream().distinct().toList();
    }

    private static Optional<String> passedOver(ObjectNode service, TaskSpread spread, ResourceState recorded) {
        if (!service.path("Spec").path("Mode").has("Replicated")) {
            return Optional.of("has no number of replicas to spread");
        }
        if (PausedUpdate.halted(service)) {
            return Optional.of("is left alone, as its last update did not end well: skep apply mends it");
        }
        boolean settled = Values.textOf(recorded.outputs(), RespreadService.SETTLED)
                .filter(spread.fingerprint()::equals)
                .isPresent();
        return settled
                ? Optional.of("is unevenly spread, as the swarm placed it when it was rebalanced last")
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
