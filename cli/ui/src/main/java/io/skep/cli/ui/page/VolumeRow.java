package io.skep.cli.ui.page;

import io.skep.plans.resource.Address;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.status.SwarmOverview;
import io.skep.swarm.status.VolumeListing.ListedVolume;
import io.skep.swarm.task.TaskInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A volume of one host, or a cluster volume.
 *
 * @param kind {@code local}, {@code external} if only its mount is on the host, or {@code cluster}
 * @param hostIds the host that has it or, for a cluster volume, those whose tasks use it
 * @param services the services that mount a volume of this name, on any host
 */
record VolumeRow(
        String name,
        String kind,
        String driver,
        List<String> hostIds,
        List<String> services,
        String status,
        Tone tone) {

    private static final Pattern TEMPLATE = Pattern.compile("\\{\\{.*?}}");

    /** A service's mount of a volume, and the hosts on which its tasks run. */
    private record VolumeUse(String service, ServiceSpec.Mount mount, Set<Address> hosts) {
        String source() {
            return mount.source().orElse("");
        }

        boolean isOfType(String type) {
            return mount.type().equals(type);
        }

        boolean matches(ListedVolume volume) {
            String source = source();
            if (volume.host().isEmpty()) {
                return isOfType("cluster")
                        && (source.equals(volume.name()) || source.equals("group:" + volume.group()));
            }
            return isOfType("volume")
                    && (source.contains("{{")
                            ? volume.name()
                                    .matches(Stream.of(TEMPLATE.split(source, -1))
                                            .map(Pattern::quote)
                                            .collect(Collectors.joining(".+")))
                            : source.equals(volume.name()));
        }

        /** Returns the volumes that its running tasks have, which the last listing may not know yet. */
        Stream<ListedVolume> implied() {
            String driver =
                    mount.volume().driver().isEmpty() ? "local" : mount.volume().driver();
            boolean external =
                    !driver.equals("local") || !mount.volume().options().isEmpty();
            return hosts.stream()
                    .filter(_ -> isOfType("volume") && !source().isEmpty() && !source().contains("{{"))
                    .map(host -> new ListedVolume(source(), driver, Optional.of(host), "", external));
        }
    }

    static List<VolumeRow> list(List<ListedVolume> listed, Optional<SwarmOverview> swarm) {
        List<VolumeUse> uses = swarm.map(VolumeRow::uses).orElse(List.of());
        Map<String, ListedVolume> volumes = new TreeMap<>();
        Stream.concat(listed.stream(), uses.stream().flatMap(VolumeUse::implied))
                .forEach(volume -> volumes.putIfAbsent(volume.name() + " " + volume.host(), volume));
        return volumes.values().stream()
                .map(volume -> of(
                        volume, uses.stream().filter(use -> use.matches(volume)).toList()))
                .toList();
    }

    private static List<VolumeUse> uses(SwarmOverview swarm) {
        Map<String, Set<Address>> hosts = swarm.tasks().stream()
                .filter(TaskInfo::isRunning)
                .collect(Collectors.groupingBy(
                        TaskInfo::service, Collectors.flatMapping(task -> task.host().stream(), Collectors.toSet())));
        return swarm.details().entrySet().stream()
                .flatMap(service -> ServiceSpec.of(service.getValue().attributes()).mounts().stream()
                        .map(mount ->
                                new VolumeUse(service.getKey(), mount, hosts.getOrDefault(service.getKey(), Set.of()))))
                .toList();
    }

    private static VolumeRow of(ListedVolume volume, List<VolumeUse> uses) {
        List<Address> users = uses.stream()
                .flatMap(use -> use.hosts().stream())
                .distinct()
                .sorted()
                .toList();
        boolean inUse = volume.host().map(users::contains).orElse(!users.isEmpty());
        return new VolumeRow(
                volume.name(),
                volume.host().isEmpty() ? "cluster" : volume.external() ? "external" : "local",
                volume.driver(),
                volume.host().map(List::of).orElse(users).stream()
                        .map(Address::toString)
                        .toList(),
                uses.stream().map(VolumeUse::service).distinct().sorted().toList(),
                inUse ? "in use" : uses.isEmpty() ? "no service" : users.isEmpty() ? "no task" : "tasks run elsewhere",
                inUse ? Tone.OK : Tone.IDLE);
    }
}
