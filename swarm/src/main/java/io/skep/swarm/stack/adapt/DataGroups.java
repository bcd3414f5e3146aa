package io.skep.swarm.stack.adapt;

import io.skep.swarm.service.mount.VolumeAccess;
import io.skep.swarm.stack.adapt.DataGroup.HostPath;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Groups the volumes and paths that must be on the same host, because a service mounts them together. Not thread-safe.
 *
 * <p>For example, {@code web} mounts the volumes a and b, {@code worker} mounts b and c, and {@code db} mounts d. The
 * groups are (a, b, c) and (d). The sources of all bind mounts are in one group, because one node label stands for all
 * of them.
 */
final class DataGroups {
    /** Stands for the bind sources among a service's volumes. No volume has this key. */
    private static final String PATHS = "/";

    private final Map<String, Set<String>> volumesByService = new LinkedHashMap<>();
    private final Set<HostPath> paths = new LinkedHashSet<>();
    private final Set<String> onManagers = new HashSet<>();
    private final Map<String, VolumeAccess> access = new LinkedHashMap<>();

    void addVolume(String service, String key) {
        volumesByService.computeIfAbsent(service, _ -> new LinkedHashSet<>()).add(key);
    }

    void addPath(String service, HostPath path) {
        addVolume(service, PATHS);
        paths.add(path);
    }

    void setAccess(String place, VolumeAccess needed) {
        access.put(place, needed);
    }

    void requireManager(String service) {
        onManagers.add(service);
    }

    List<DataGroup> list() {
        List<Set<String>> groups = new ArrayList<>();
        for (Set<String> mounted : volumesByService.values()) {
            List<Set<String>> overlapping = groups.stream()
                    .filter(group -> !Collections.disjoint(group, mounted))
                    .toList();
            Set<String> joined = new LinkedHashSet<>();
            overlapping.forEach(joined::addAll);
            joined.addAll(mounted);
            groups.removeAll(overlapping);
            groups.add(joined);
        }
        return groups.stream().map(this::toGroup).toList();
    }

    private DataGroup toGroup(Set<String> keys) {
        List<String> volumes = keys.stream().filter(key -> !key.equals(PATHS)).toList();
        List<HostPath> hostPaths = keys.contains(PATHS) ? List.copyOf(paths) : List.of();
        boolean needsManager = onManagers.stream().anyMatch(service -> mountsAny(service, keys));
        return new DataGroup(volumes, hostPaths, needsManager, Map.copyOf(access));
    }

    private boolean mountsAny(String service, Set<String> keys) {
        return !Collections.disjoint(keys, volumesByService.getOrDefault(service, Set.of()));
    }
}
