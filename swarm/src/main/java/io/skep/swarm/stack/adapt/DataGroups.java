package io.skep.swarm.stack.adapt;

import io.skep.swarm.stack.adapt.DataGroup.HostPath;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Groups the data that must share a host: all that one service mounts, and all bind sources. Not thread-safe. */
final class DataGroups {
    /** Stands for the bind sources among a service's volumes. No volume has this key. */
    private static final String PATHS = "/";

    private final Map<String, Set<String>> volumesByService = new LinkedHashMap<>();
    private final Set<HostPath> paths = new LinkedHashSet<>();
    private final Set<String> onManagers = new HashSet<>();

    void addVolume(String service, String key) {
        volumesByService.computeIfAbsent(service, _ -> new LinkedHashSet<>()).add(key);
    }

    void addPath(String service, HostPath path) {
        addVolume(service, PATHS);
        paths.add(path);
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
        return new DataGroup(
                keys.stream().filter(key -> !key.equals(PATHS)).toList(),
                keys.contains(PATHS) ? List.copyOf(paths) : List.of(),
                onManagers.stream()
                        .anyMatch(service ->
                                !Collections.disjoint(keys, volumesByService.getOrDefault(service, Set.of()))));
    }
}
