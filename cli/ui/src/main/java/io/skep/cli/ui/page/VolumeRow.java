package io.skep.cli.ui.page;

import io.skep.cli.health.TimerHealth;
import io.skep.cli.health.VolumeHealth;
import io.skep.plans.resource.Address;
import io.skep.swarm.health.SwarmOverview;
import io.skep.swarm.health.VolumeListing.ListedVolume;
import io.skep.swarm.service.mount.LocalVolumeSpec.Status;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.service.task.TaskInfo;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A volume of one host, or a cluster volume.
 *
 * @param kind {@code local}, {@code declared}, {@code cluster}, or {@code external} for a volume
 *     that the host only mounts, such as an NFS share
 * @param hostIds the host that has the volume. For a cluster volume, the hosts whose tasks use it.
 * @param services the services that mount a volume of this name, on any host
 * @param backup empty unless the volume is declared
 * @param drill empty unless the backups have a drill, which is a test restore
 */
record VolumeRow(
        String name,
        String kind,
        String driver,
        List<String> hostIds,
        List<String> services,
        String status,
        Tone tone,
        Optional<BackupCell> backup,
        Optional<BackupCell> drill) {

    private static final Pattern TEMPLATE = Pattern.compile("\\{\\{.*?}}");

    /**
     * The table cell for a volume's backups, or for its drills.
     *
     * @param lastGood the time of the last successful backup or drill
     * @param text a status to show beside that time, such as {@code late}; may be empty
     */
    record BackupCell(Optional<Instant> lastGood, String text, Tone tone) {
        static final BackupCell NONE = new BackupCell(Optional.empty(), "no backups", Tone.IDLE);

        static BackupCell of(TimerHealth timer) {
            String trouble = timer.record().isEmpty()
                    ? (timer.newestSnapshot().isPresent() ? "not running" : "unknown")
                    : timer.failure().isPresent() ? "failed" : timer.missed().isPresent() ? "late" : "";
            Optional<Instant> last = timer.lastGood();
            if (timer.runningSince().isPresent()) {
                return timer.trouble().isPresent()
                        ? new BackupCell(last, "stuck", Tone.WARNING)
                        : new BackupCell(last, "running", Tone.BUSY);
            }
            return trouble.isEmpty()
                    ? new BackupCell(
                            last,
                            timer.foundNoFiles() ? "volume is empty" : last.isEmpty() ? "none yet" : "",
                            Tone.IDLE)
                    : new BackupCell(last, trouble, Tone.WARNING);
        }
    }

    /** A service's mount of a volume, and the hosts on which its tasks run. */
    private record VolumeUse(String service, ServiceSpec.Mount mount, Set<Address> hosts) {
        String source() {
            return mount.source().known().orElse("");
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
            // A source may be a template, such as data-{{.Task.Slot}}. Each placeholder then
            // matches any text.
            return isOfType("volume")
                    && (source.contains("{{")
                            ? volume.name()
                                    .matches(Stream.of(TEMPLATE.split(source, -1))
                                            .map(Pattern::quote)
                                            .collect(Collectors.joining(".+")))
                            : source.equals(volume.name()));
        }

        /**
         * Returns the volumes that this mount implies on the hosts of the service's running tasks. The last listing of
         * volumes may be too old to include them.
         */
        Stream<ListedVolume> implied() {
            String driver = mount.volume().driver().known().orElse("").isEmpty()
                    ? "local"
                    : mount.volume().driver().known().orElse("");
            boolean external =
                    !driver.equals("local") || !mount.volume().options().known().isEmpty();
            return hosts.stream()
                    .filter(_ -> isOfType("volume") && !source().isEmpty() && !source().contains("{{"))
                    .map(host -> new ListedVolume(source(), driver, Optional.of(host), "", external));
        }
    }

    /**
     * Returns one row for each volume and host. Merges the volumes that the engines listed, those
     * that running tasks mount, and those that are declared.
     */
    static List<VolumeRow> list(List<ListedVolume> listed, Optional<SwarmOverview> swarm, List<VolumeHealth> declared) {
        List<VolumeUse> uses = swarm.map(VolumeRow::uses).orElse(List.of());
        Map<String, ListedVolume> volumes = new TreeMap<>();
        Stream.concat(listed.stream(), uses.stream().flatMap(VolumeUse::implied))
                .forEach(volume -> volumes.putIfAbsent(volume.name() + " " + volume.host(), volume));
        Map<String, VolumeHealth> health = new TreeMap<>();
        for (VolumeHealth volume : declared) {
            String key = volume.name() + " " + Optional.of(volume.host());
            health.put(key, volume);
            volumes.putIfAbsent(key, new ListedVolume(volume.name(), "local", Optional.of(volume.host()), "", false));
        }
        return volumes.entrySet().stream()
                .map(entry -> of(
                                entry.getValue(),
                                uses.stream()
                                        .filter(use -> use.matches(entry.getValue()))
                                        .toList())
                        .with(health.get(entry.getKey())))
                .toList();
    }

    /**
     * Returns this row with the status and backups of a declared volume, or unchanged if the volume
     * is not declared.
     */
    private VolumeRow with(@Nullable VolumeHealth declared) {
        if (declared == null) {
            return this;
        }
        boolean active = declared.status() == Status.ACTIVE;
        return new VolumeRow(
                name,
                "declared",
                driver,
                hostIds,
                services,
                active ? status : declared.statusWord(),
                active ? tone : declared.status() == Status.LOST ? Tone.ERROR : Tone.WARNING,
                declared.backups().map(BackupCell::of).or(() -> Optional.of(BackupCell.NONE)),
                declared.drills().map(BackupCell::of));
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
        // The hosts that run a task of a service that mounts a volume of this name.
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
                inUse ? Tone.OK : Tone.IDLE,
                Optional.empty(),
                Optional.empty());
    }
}
