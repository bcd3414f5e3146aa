package io.skep.swarm.volume.undeclared;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.state.State;
import io.skep.plans.core.survey.PlannedImplication;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.impact.PlannedSwarm;
import io.skep.swarm.service.mount.KeptVolumes;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.mount.TaskFiles;
import io.skep.swarm.service.placement.LocalVolumes;
import io.skep.swarm.service.placement.SwarmSnapshot;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives each service of a topology its {@link KeptVolumes}: those that it has, and those with the files of a task that the plan ends
 * anyway. No task is restarted for this alone.
 */
public final class KeptMounts implements PlannedImplication {

    /** No plan has seen the volumes that a service got at its creation, and they are no change to it. */
    @Override
    public Topology revise(Topology topology, State state, Draft draft) {
        Set<String> managed = Address.ofKind(state.resources(), Kinds.VOLUME).values().stream()
                .flatMap(volume -> LocalVolumeSpec.ifLocal(volume.spec()).stream())
                .map(LocalVolumeSpec::name)
                .collect(Collectors.toSet());
        ReadContext reads = draft.reads();
        SortedMap<Address, Resource> resources = new TreeMap<>(topology.resources());
        Address.ofKind(topology.resources(), Kinds.SERVICE).forEach((address, service) -> {
            SortedMap<String, String> first =
                    new TreeMap<>(observed(reads, address).firstOf(address).byPath());
            first.values().removeAll(managed);
            if (!first.isEmpty()) {
                resources.put(address, service.withSpec(new KeptVolumes(first).addWithGatesTo(service.spec())));
            }
        });
        return topology.with(resources);
    }

    @Override
    public Topology assume(Topology topology, SortedMap<Address, ResourceState> state) {
        return withVolumes(topology, service -> Stream.of(stored(state, service)));
    }

    /** The state lacks what a command has kept. The swarm lacks what it had before a service was removed by hand. */
    @Override
    public Topology addTo(Topology topology, SortedMap<Address, ResourceState> state, Draft draft)
            throws InterruptedException {
        ReadContext reads = draft.reads();
        Map<String, List<TaskFiles>> ending = filesOfEndingTasks(state, draft);
        Map<Address, KeptVolumes> returning = ReturningVolumes.find(draft);
        return withVolumes(
                topology,
                service -> Stream.of(
                        observed(reads, service),
                        stored(state, service),
                        KeptVolumes.of(ending.getOrDefault(ObjectNames.dockerName(service), List.of())),
                        returning.getOrDefault(service, KeptVolumes.of(List.of()))));
    }

    private static KeptVolumes observed(ReadContext reads, Address service) {
        return KeptVolumes.in(reads.observed(service).valuesOrNone());
    }

    private static KeptVolumes stored(SortedMap<Address, ResourceState> state, Address service) {
        ResourceState stored = state.get(service);
        return KeptVolumes.in(stored == null ? Entries.NONE : stored.spec());
    }

    /** The first volume for a path wins. */
    private static Topology withVolumes(Topology topology, Function<Address, Stream<KeptVolumes>> volumes) {
        SortedMap<Address, Resource> resources = new TreeMap<>(topology.resources());
        Address.ofKind(topology.resources(), Kinds.SERVICE).forEach((address, service) -> {
            Entries spec = service.spec();
            for (KeptVolumes kept : volumes.apply(address).toList()) {
                spec = kept.addTo(spec);
            }
            resources.put(address, service.withSpec(spec));
        });
        return topology.with(resources);
    }

    /** Returns the files by their service's name. */
    private static Map<String, List<TaskFiles>> filesOfEndingTasks(SortedMap<Address, ResourceState> state, Draft draft)
            throws InterruptedException {
        if (Address.ofKind(state, Kinds.SERVICE).isEmpty() || !hasChanges(draft.changes(), state)) {
            return Map.of();
        }
        if (draft.changes().survey(SwarmSnapshot.class).isEmpty()) {
            // A plan that has not seen the tasks cannot tie one to its node. It is refused, or found stale.
            return Map.of();
        }
        ReadContext reads = draft.reads();
        Map<Address, List<TaskFiles>> byHost =
                TaskFiles.search(reads, TaskFiles.hostsToSearch(reads), draft.parallelism()).written().stream()
                        .filter(files -> !files.disposable())
                        .collect(Collectors.groupingBy(TaskFiles::host, TreeMap::new, Collectors.toList()));
        return byHost.entrySet().stream()
                .flatMap(host -> {
                    List<String> ended = new PlannedSwarm(draft.withEffects())
                            .singleTasksEndedOn(host.getKey()).stream()
                                    .filter(service -> LocalVolumes.hasOneTask(ServiceSpec.of(
                                            draft.changes().spec(service).orElse(Entries.NONE))))
                                    .map(ObjectNames::dockerName)
                                    .toList();
                    return host.getValue().stream().filter(files -> ended.contains(files.service()));
                })
                .collect(Collectors.groupingBy(TaskFiles::service));
    }

    private static boolean hasChanges(PlanContext draft, SortedMap<Address, ResourceState> state) {
        return state.keySet().stream().anyMatch(address -> !(draft.change(address) instanceof Change.NoOp));
    }
}
