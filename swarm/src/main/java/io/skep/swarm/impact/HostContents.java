package io.skep.swarm.impact;

import io.skep.plans.apply.Ownership;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineInfo;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.manager.NodeOutputs;
import io.skep.swarm.volume.SwarmVolume;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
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

    public static final HostContents NONE =
            new HostContents(false, List.of(), Collections.emptySortedSet(), List.of(), Optional.empty());

    private static final String SERVICE_LABEL = "com.docker.swarm.service.name";
    private static final Set<String> HELPER_LABELS = Set.of("io.skep.keeper", "io.skep.drill");
    private static final Set<String> NOT_RUNNING = Set.of("created", "exited", "dead", "removing");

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
        List<JsonNode> tasks = new ArrayList<>();
        List<OwnersContainer> containers = new ArrayList<>();
        for (JsonNode listed : engine.list(ApiPath.to("/containers/json").with("all", "true"))) {
            if (listed.path("Labels").has(SERVICE_LABEL)) {
                tasks.add(listed);
            } else if (!isSkeps(context, host, listed)) {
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

    /** An imported container of a legacy swarm has no labels, and is known by its ID. */
    private static boolean isSkeps(ReadContext context, Address host, JsonNode listed) {
        JsonNode labels = listed.path("Labels");
        return HELPER_LABELS.stream().anyMatch(labels::has)
                || OwnerLabels.unmanagedReason(labels, context.ownership()).isEmpty()
                || context.outputs(host.as(Kinds.LEGACY_SWARM))
                        .entries()
                        .containsValue(Values.text(listed.path("Id").asString("")));
    }

    private static Optional<OwnersContainer> inspect(EngineReader engine, JsonNode listed)
            throws RemoteException, InterruptedException {
        String id = listed.path("Id").asString("");
        String name = nameOf(listed);
        if (!runs(listed)) {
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

    /** A swarm gives its networks IDs of 25 characters, and an engine gives its own 64. */
    private static boolean isOfSwarm(JsonNode attachment) {
        return attachment.path("NetworkID").asString("").length() == 25;
    }

    /** A legacy link gives a container further names, such as {@code /web/db}. */
    static String nameOf(JsonNode listed) {
        return listed.path("Names")
                .valueStream()
                .map(each -> each.asString("").replaceFirst("^/", ""))
                .filter(each -> !each.contains("/"))
                .findFirst()
                .orElse(listed.path("Id").asString(""));
    }

    /** Returns whether a listed container is neither a task nor skep's own. */
    static boolean isOwners(ReadContext context, Address host, JsonNode listed) {
        return !listed.path("Labels").has(SERVICE_LABEL) && !isSkeps(context, host, listed);
    }

    static boolean runs(JsonNode listed) {
        return !NOT_RUNNING.contains(listed.path("State").asString(""));
    }

    /** A locked or broken member does not tell its ID, so it counts as the node that the host is known to have. */
    private static boolean isUnmanagedNode(ReadContext context, Address host, EngineInfo info) {
        if (info.nodeState().equals("inactive")) {
            return false;
        }
        return info.nodeId().isEmpty()
                ? NodeOutputs.stored(context, host.node()).nodeId().isEmpty()
                : !NodeOutputs.stored(context, host.node()).hasId(info.nodeId());
    }

    private static OtherSwarm otherSwarm(EngineInfo info, List<JsonNode> tasks) {
        return new OtherSwarm(
                info.isManager(),
                info.swarm().labels().path(Ownership.TOPOLOGY_LABEL).stringValueOpt(),
                tasks.stream()
                        .filter(HostContents::runs)
                        .map(task -> task.path("Labels").path(SERVICE_LABEL).asString(""))
                        .distinct()
                        .sorted()
                        .toList());
    }

    private static List<SwarmVolume> localVolumes(EngineReader engine) throws RemoteException, InterruptedException {
        return SwarmVolume.listAll(engine).stream()
                .filter(volume -> !volume.isClusterVolume() && volume.driver().equals("local"))
                .toList();
    }

    private static List<String> unowned(ReadContext context, List<SwarmVolume> volumes, List<JsonNode> ownTasks) {
        Set<String> accountedFor = new HashSet<>();
        ownTasks.forEach(task -> task.path("Mounts")
                .forEach(mount -> accountedFor.add(mount.path("Name").asString(""))));
        context.outputs(Kinds.VOLUME)
                .values()
                .forEach(outputs -> Values.textOf(outputs, "name").ifPresent(accountedFor::add));
        return volumes.stream()
                .filter(volume -> OwnerLabels.unmanagedReason(volume.labels(), context.ownership())
                        .isPresent())
                .map(SwarmVolume::name)
                .filter(name -> !accountedFor.contains(name))
                .sorted()
                .toList();
    }
}
