package io.skep.cli.scenarios.harness;

import io.skep.plans.core.format.Sha256;
import io.skep.swarm.engineapi.document.SwarmTask;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * Names what one service keeps in one place, as its user thinks of it. The name stays the same when the label of the stack, the
 * service or the volume changes, and when an anonymous volume gets a name.
 *
 * @param service the service's key in the shape or in the Compose file
 * @param place the volume's key in the shape, or else the path at which the service writes
 */
public record ServiceData(String service, String place) {

    /** Images whose names start with this declare {@link #IMAGE_VOLUME} as a {@code VOLUME}. */
    public static final String IMAGE_WITH_VOLUME = "img:uploads-";

    public static final String IMAGE_VOLUME = "/uploads";

    /**
     * A volume in a running container.
     *
     * @param isAnonymous whether the engine has created the volume for this task alone
     */
    record Mount(ServiceData data, SwarmTask task, String host, String volume, String path, boolean isAnonymous) {}

    /** Returns the data that a shape's services keep, each with whether its service has at most one task. */
    static Map<ServiceData, Boolean> wantedBy(TopologyShape shape) {
        Map<ServiceData, Boolean> wanted = new HashMap<>();
        shape.services().forEach((service, size) -> {
            shape.mounts(service).stream()
                    .filter(source -> !source.startsWith("/"))
                    .forEach(volume -> wanted.put(new ServiceData(service, volume), isSingle(size)));
            if (("img:" + shape.setting("tag-" + service)).startsWith(IMAGE_WITH_VOLUME)) {
                wanted.put(new ServiceData(service, IMAGE_VOLUME), isSingle(size));
            }
        });
        DataStack.membersOf(shape)
                .forEach(member ->
                        wanted.put(new ServiceData(member.name(), member.path()), isSingle(member.replicas(shape))));
        return wanted;
    }

    private static boolean isSingle(String size) {
        return size.equals("0") || size.equals("1");
    }

    /** Returns the volumes that the engine gives a task of a service on a host. */
    static List<Mount> mountsOf(SwarmTask task, String serviceName, String host) {
        JsonNode container = task.template().json().path("ContainerSpec");
        String stack = container.at("/Labels/com.docker.stack.namespace").asString("");
        String service = TopologyShape.keyOf(stack.isEmpty() ? serviceName : serviceName.substring(stack.length() + 1));
        Map<String, String> sources = new HashMap<>();
        if (task.template().image().startsWith(IMAGE_WITH_VOLUME)) {
            sources.put(IMAGE_VOLUME, "");
        }
        container
                .path("Mounts")
                .valueStream()
                .filter(mount -> mount.path("Type").asString("").equals("volume"))
                .forEach(mount -> sources.put(
                        mount.path("Target").asString(), mount.path("Source").asString("")));
        List<Mount> mounts = new ArrayList<>();
        sources.forEach((path, source) -> {
            String place = stack.isEmpty() && !path.equals(IMAGE_VOLUME) ? TopologyShape.keyOf(source) : path;
            String volume = source.isEmpty() ? Sha256.hex(task.nodeId() + task.id() + path) : source;
            mounts.add(new Mount(new ServiceData(service, place), task, host, volume, path, source.isEmpty()));
        });
        return mounts;
    }

    @Override
    public String toString() {
        return place + " of " + service;
    }
}
