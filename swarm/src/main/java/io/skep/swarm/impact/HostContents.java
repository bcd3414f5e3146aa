package io.skep.swarm.impact;

import io.skep.plans.apply.Ownership;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineInfo;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.ListedContainer;
import io.skep.swarm.engineapi.document.OwnerLabels;
import io.skep.swarm.engineapi.document.SwarmVolume;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.NodeOutputs;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * What an engine holds besides the resources of this topology.
 *
 * @param containers the containers that are neither tasks nor skep's own
 * @param allVolumes the names of all local volumes
 * @param volumes the names of the local volumes that skep does not own, and that no task of this topology's swarm mounts
 * @param otherSwarm present if the engine is a node that this topology does not manage
 */
public record HostContents(
        boolean liveRestore,
        List<OwnersContainer> containers,
        SortedSet<String> allVolumes,
        List<String> volumes,
        Optional<OtherSwarm> otherSwarm) {

    private static final Set<String> HELPER_LABELS =
            Set.of("io.skep.keeper", "io.skep.drill", OwnerLabels.IMAGE_KEEPER);

    public static final HostContents NONE =
            new HostContents(false, List.of(), Collections.emptySortedSet(), List.of(), Optional.empty());

    /**
     * A container that someone started outside any swarm.
     *
     * @param startedAt tells one run from the next; empty text unless it runs
     * @param autoRemove whether the engine removes it when it stops, as after {@code docker run --rm}
     * @param onOverlay whether it is attached to a network of a swarm
     */
    public record OwnersContainer(
            String id, String name, boolean running, String startedAt, boolean autoRemove, boolean onOverlay) {}

    /**
     * A membership that this topology does not manage.
     *
     * @param owner the name of the topology that has the swarm; known only on a manager
     * @param services the services that have tasks on the engine
     */
    public record OtherSwarm(boolean manager, Optional<String> owner, List<String> services) {}

    /** Reads the contents of a host's engine. Lists its volumes only if {@code withVolumes} is set. */
    public static HostContents read(ReadContext context, Address host, EngineReader engine, boolean withVolumes)
            throws RemoteException, InterruptedException {
        EngineInfo info = engine.info();
        List<ListedContainer> tasks = new ArrayList<>();
        List<OwnersContainer> containers = new ArrayList<>();
        for (ListedContainer listed : engine.containers(/* all= */ true)) {
            if (listed.isTask()) {
                tasks.add(listed);
            } else if (isStandalone(context, host, listed)) {
                inspect(engine, listed).ifPresent(containers::add);
            }
        }
        containers.sort(Comparator.comparing(OwnersContainer::name));
        Optional<OtherSwarm> otherSwarm =
                isUnmanagedNode(context, host, info) ? Optional.of(otherSwarm(info, tasks)) : Optional.empty();
        List<SwarmVolume> volumes = withVolumes ? localVolumes(engine) : List.of();
        return new HostContents(
                info.hasLiveRestore(),
                containers,
                volumes.stream().map(SwarmVolume::name).collect(Collectors.toCollection(TreeSet::new)),
                unowned(context, volumes, otherSwarm.isPresent() ? List.of() : tasks),
                otherSwarm);
    }

    /**
     * Returns whether a container is neither a task nor one of skep's own, as after {@code docker run}. An imported
     * container of a legacy swarm has no labels of skep's, so it is recognized by its ID in the state.
     */
    static boolean isStandalone(ReadContext context, Address host, ListedContainer container) {
        return !container.isTask()
                && HELPER_LABELS.stream().noneMatch(container.labels()::has)
                && OwnerLabels.unmanagedReason(container.labels(), context.ownership())
                        .isPresent()
                && !context.outputs(host.as(Kinds.LEGACY_SWARM)).entries().containsValue(Values.text(container.id()));
    }

    private static Optional<OwnersContainer> inspect(EngineReader engine, ListedContainer listed)
            throws RemoteException, InterruptedException {
        String id = listed.id();
        String name = listed.name();
        if (!listed.isRunning()) {
            return Optional.of(new OwnersContainer(id, name, false, "", false, false));
        }
        return engine.find(ApiPath.to("/containers", id, "json"))
                .map(container -> new OwnersContainer(
                        id,
                        name,
                        container.at("/State/Running").asBoolean(false),
                        container.at("/State/StartedAt").asString(""),
                        container.at("/HostConfig/AutoRemove").asBoolean(false),
                        container.at("/NetworkSettings/Networks").valueStream().anyMatch(HostContents::isOfSwarm)));
    }

    /** Tells a swarm's network from a local one by its ID, which has 25 characters instead of 64. */
    private static boolean isOfSwarm(JsonNode attachment) {
        return attachment.path("NetworkID").asString("").length() == 25;
    }

    /**
     * Returns whether the engine is a swarm node that the state does not have. A locked or broken node does not report
     * its ID, so it is taken to be the host's node in the state, if there is one.
     */
    private static boolean isUnmanagedNode(ReadContext context, Address host, EngineInfo info) {
        if (info.nodeState().equals("inactive")) {
            return false;
        }
        return info.nodeId().isEmpty()
                ? NodeOutputs.stored(context, host.node()).nodeId().isEmpty()
                : !NodeOutputs.stored(context, host.node()).hasId(info.nodeId());
    }

    private static OtherSwarm otherSwarm(EngineInfo info, List<ListedContainer> tasks) {
        return new OtherSwarm(
                info.isManager(),
                info.swarm().labels().path(Ownership.TOPOLOGY_LABEL).stringValueOpt(),
                tasks.stream()
                        .filter(ListedContainer::isRunning)
                        .map(ListedContainer::serviceName)
                        .distinct()
                        .sorted()
                        .toList());
    }

    private static List<SwarmVolume> localVolumes(EngineReader engine) throws RemoteException, InterruptedException {
        return SwarmVolume.listAll(engine).stream()
                .filter(volume -> !volume.isClusterVolume() && volume.driver().equals("local"))
                .toList();
    }

    /** Returns the names of the volumes that skep did not create or declare, and that none of these tasks mounts. */
    private static List<String> unowned(
            ReadContext context, List<SwarmVolume> volumes, List<ListedContainer> ownTasks) {
        Set<String> accountedFor = new HashSet<>();
        ownTasks.forEach(task -> accountedFor.addAll(task.volumeNames()));
        context.outputs(Kinds.VOLUME)
                .values()
                .forEach(outputs -> Values.textOf(outputs, "name").ifPresent(accountedFor::add));
        return volumes.stream()
                .filter(volume -> !volume.isLabeledBy(context.ownership()))
                .map(SwarmVolume::name)
                .filter(name -> !accountedFor.contains(name))
                .sorted()
                .toList();
    }

    /**
     * Returns the name of a running standalone container for each service whose task on a host writes to the same data.
     *
     * @param written the names of the volumes and the paths that each service writes to, by its name
     */
    public static SortedMap<String, String> writersBesideTasks(
            ReadContext context, Address host, Map<String, List<String>> written)
            throws RemoteException, InterruptedException {
        List<ListedContainer> running = HostEngines.reader(context, host).containers(/* all= */ true).stream()
                .filter(ListedContainer::isRunning)
                .toList();
        List<ListedContainer> standalone = running.stream()
                .filter(container -> isStandalone(context, host, container))
                .toList();
        SortedMap<String, String> writers = new TreeMap<>();
        for (ListedContainer task : running) {
            List<String> data = written.getOrDefault(task.serviceName(), List.of());
            standalone.stream()
                    .filter(container -> !Collections.disjoint(data, container.writableSources()))
                    .forEach(container -> writers.putIfAbsent(task.serviceName(), container.name()));
        }
        return writers;
    }
}
