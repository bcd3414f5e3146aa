package io.skep.swarm.impact;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.OwnerLabels;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** A container as {@code GET /containers/json} lists it. */
record ListedContainer(JsonNode json) {
    private static final String SERVICE_LABEL = "com.docker.swarm.service.name";
    private static final Set<String> HELPER_LABELS =
            Set.of("io.skep.keeper", "io.skep.drill", OwnerLabels.IMAGE_KEEPER);
    private static final Set<String> NOT_RUNNING = Set.of("created", "exited", "dead", "removing");

    static List<ListedContainer> listAll(EngineReader engine) throws RemoteException, InterruptedException {
        return engine.list(ApiPath.to("/containers/json").with("all", "true")).stream()
                .map(ListedContainer::new)
                .toList();
    }

    String id() {
        return json.path("Id").asString("");
    }

    /** Returns the container's own name. A legacy link gives it further names, such as {@code /web/db}. */
    String name() {
        return json.path("Names")
                .valueStream()
                .map(name -> name.asString("").replaceFirst("^/", ""))
                .filter(name -> !name.contains("/"))
                .findFirst()
                .orElse(id());
    }

    boolean isRunning() {
        return !NOT_RUNNING.contains(json.path("State").asString(""));
    }

    /** Returns whether the container is stopped only until the engine next starts, which {@code restart: always} brings about. */
    boolean startsWithEngine(EngineReader engine) throws RemoteException, InterruptedException {
        return json.path("State").asString("").equals("exited")
                && engine.find(ApiPath.to("/containers", id(), "json"))
                        .filter(container -> container
                                .at("/HostConfig/RestartPolicy/Name")
                                .asString("")
                                .equals("always"))
                        .isPresent();
    }

    boolean isTask() {
        return labels().has(SERVICE_LABEL);
    }

    /** Returns the name of a task's service. */
    String serviceName() {
        return labels().path(SERVICE_LABEL).asString("");
    }

    /** Returns whether the container is neither a task nor one of skep's own, as after {@code docker run}. */
    boolean isStandalone(ReadContext context, Address host) {
        return !isTask() && !belongsToSkep(context, host);
    }

    /**
     * Returns whether skep created or imported the container. An imported container of a legacy
     * swarm has no labels of skep's, so it is recognized by its ID in the state.
     */
    private boolean belongsToSkep(ReadContext context, Address host) {
        return HELPER_LABELS.stream().anyMatch(labels()::has)
                || OwnerLabels.unmanagedReason(labels(), context.ownership()).isEmpty()
                || context.outputs(host.as(Kinds.LEGACY_SWARM)).entries().containsValue(Values.text(id()));
    }

    boolean usesHostNetwork() {
        return json.at("/HostConfig/NetworkMode").asString("").equals("host");
    }

    /** Returns the published ports, such as {@code 80/tcp}. */
    Set<String> publishedPorts() {
        return json.path("Ports")
                .valueStream()
                .map(port -> port.path("PublicPort").asLong(0) + "/"
                        + port.path("Type").asString(""))
                .collect(Collectors.toSet());
    }

    List<String> volumeNames() {
        return mounts().map(mount -> mount.path("Name").asString("")).toList();
    }

    /** Returns the names of the volumes and the paths of the bind mounts that the container can write to. */
    Set<String> writableSources() {
        return mounts().filter(mount -> mount.path("RW").asBoolean(false))
                .map(ListedContainer::sourceOf)
                .collect(Collectors.toSet());
    }

    /** Returns the volumes whose names the engine has generated, by their paths in the container. */
    SortedMap<String, String> anonymousVolumes() {
        SortedMap<String, String> volumes = new TreeMap<>();
        mounts().filter(mount -> sourceOf(mount).matches("[0-9a-f]{64}"))
                .forEach(mount -> volumes.put(mount.path("Destination").asString(""), sourceOf(mount)));
        return volumes;
    }

    /** Returns a label's value, or an empty string. */
    String label(String key) {
        return labels().path(key).asString("");
    }

    private static String sourceOf(JsonNode mount) {
        boolean isBind = mount.path("Type").asString("").equals("bind");
        return mount.path(isBind ? "Source" : "Name").asString("");
    }

    private Stream<JsonNode> mounts() {
        return json.path("Mounts").valueStream();
    }

    private JsonNode labels() {
        return json.path("Labels");
    }
}
