package io.skep.swarm.stack.adapt;

import io.skep.swarm.service.mount.VolumeAccess;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Data that must be on one host, because services mount it together.
 *
 * @param volumes the volumes' keys in the stack
 * @param paths the sources of bind mounts
 * @param needsManager whether one of the services must run on a manager
 * @param access the owner and mode that some of the data needs, by a volume's key or a path
 */
public record DataGroup(
        List<String> volumes, List<HostPath> paths, boolean needsManager, Map<String, VolumeAccess> access) {

    public VolumeAccess accessOf(String place) {
        return access.getOrDefault(place, VolumeAccess.UNSET);
    }

    /**
     * The source of a bind mount on a host.
     *
     * @param localData the local file or directory that the user must copy there
     * @param startsEmpty whether it is a directory for the topology to create
     */
    public record HostPath(String path, Optional<String> localData, boolean startsEmpty) {}

    /** Returns the node label of the host that has a stack's {@link HostPath}s. */
    public static String filesLabel(String stack) {
        return stack + "-files";
    }
}
