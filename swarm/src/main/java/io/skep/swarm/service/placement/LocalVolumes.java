package io.skep.swarm.service.placement;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.TaskTemplate;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.warning.VolumeWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The data of a service that is stored separately on each node: named local volumes, and bind mounts. The swarm moves
 * tasks but not this data, so a moved task starts without it. Has no side effects.
 *
 * <p>Three kinds of mount are not included:
 *
 * <ul>
 *   <li>a {@code local} volume whose options mount a file server
 *   <li>a bind mount of something that every host has, such as the engine's socket
 *   <li>a declared volume, because its tasks cannot move away from it
 * </ul>
 *
 * @param names the names of the volumes and the paths of the bind mounts, with {@link #SENSITIVE} in place of
 *     a sensitive name or path
 */
public record LocalVolumes(List<String> names) {
    /** The service label that lists the sources of the mounts whose data can be lost, separated by spaces. */
    public static final String DISPOSABLE_LABEL = "skep.disposable-volumes";

    /** The service label that lists the volumes that were created by hand, and that keep their data on no node. */
    public static final String REMOTE_LABEL = "skep.remote-volumes";

    private static final String SENSITIVE = "(sensitive value)";

    /** The values of the {@code local} driver's option {@code type} that mount a directory or a disk of the node. */
    private static final Pattern LOCAL_FILE_SYSTEM = Pattern.compile("|none|bind|ext[234]|xfs|btrfs|zfs");

    private static final Pattern KERNEL_PATH = Pattern.compile("/(proc|sys|dev|run|var/run)(/.*)?|.*\\.sock");

    /** Paths that a service mounts read-only to look at its host. */
    private static final Pattern SYSTEM_PATH = Pattern.compile("/|/(etc|usr|lib|var/log|var/lib/docker)(/.*)?");

    public LocalVolumes {
        names = names.stream().distinct().toList();
    }

    /** Finds the local data in a service's attributes. */
    public static LocalVolumes of(ServiceSpec service) {
        return of(
                service,
                source -> !service.constraints().contains(LocalVolumeSpec.constraint(source))
                        && !remote(service).contains(source));
    }

    /** Returns the writable mounts whose data is on the task's node, except the disposable ones. It includes declared volumes. */
    public static List<ServiceSpec.Mount> writtenBy(ServiceSpec service) {
        List<String> disposable = disposable(service);
        return service.mounts().stream()
                .filter(mount -> !mount.readOnly().is(true) && !(mount.rawSource() instanceof Value.Nothing))
                .filter(mount -> !mount.volume().driver().isUnknown())
                .filter(mount -> !disposable.contains(mount.source().known().orElse(SENSITIVE)))
                .filter(mount -> isLocal(mount, mount.source().known().orElse(SENSITIVE)))
                .toList();
    }

    /** Returns whether a service has at most one task. With several, each node has its own data anyway. */
    public static boolean hasOneTask(ServiceSpec service) {
        return !service.mode().isGlobal()
                && !service.replicas().isUnknown()
                && service.knownReplicas().orElse(1L) <= 1;
    }

    /** Returns the sources of the mounts whose data a service can do without. */
    public static List<String> disposable(ServiceSpec service) {
        return listed(service, DISPOSABLE_LABEL);
    }

    public static List<String> remote(ServiceSpec service) {
        return listed(service, REMOTE_LABEL);
    }

    private static List<String> listed(ServiceSpec service, String label) {
        return Optional.ofNullable(service.labels().known().get(label)).stream()
                .flatMap(names -> Stream.of(names.split(" ", -1)))
                .toList();
    }

    /** Returns a service's spec with more sources in one of the two labels. Labels that are opaque as a whole stay as they are. */
    public static Entries listing(Entries service, String label, List<String> sources) {
        Value labels = service.get("labels");
        if (sources.isEmpty() || OpaqueValues.isUnknown(labels) || OpaqueValues.isSecret(labels)) {
            return service;
        }
        String all = Stream.concat(listed(ServiceSpec.of(service), label).stream(), sources.stream())
                .distinct()
                .sorted()
                .collect(Collectors.joining(" "));
        return service.with("labels", Values.entriesOf(service, "labels").with(label, Values.text(all)));
    }

    /** Finds the local data that a service mounts before an update but not after it. This includes declared volumes. */
    public static LocalVolumes unmountedBy(ServiceSpec before, ServiceSpec after) {
        Set<String> kept = after.mounts().stream()
                .flatMap(mount -> mount.source().known().stream())
                .collect(Collectors.toSet());
        return of(before, source -> !kept.contains(source));
    }

    private static LocalVolumes of(ServiceSpec service, Predicate<String> sourceFilter) {
        boolean sensitive = OpaqueValues.containsSecret(service.rawMounts());
        List<String> names = new ArrayList<>();
        service.mounts().forEach(mount -> {
            String source = mount.source().known().orElse(mount.rawSource() instanceof Value.Masked ? SENSITIVE : "");
            if (isLocal(mount, source) && sourceFilter.test(source)) {
                names.add(sensitive ? SENSITIVE : source);
            }
        });
        return new LocalVolumes(names);
    }

    /** Finds the local data of a service in the swarm. */
    public static LocalVolumes of(SwarmService service) {
        TaskTemplate template = service.template();
        return new LocalVolumes(template.mounts().stream()
                .filter(LocalVolumes::isLocal)
                .map(TaskTemplate.Mount::source)
                .filter(source -> !template.constraints().contains(LocalVolumeSpec.constraint(source)))
                .toList());
    }

    /** Returns whether each node has its own data for a mount. That includes a declared volume. */
    public static boolean isLocal(TaskTemplate.Mount mount) {
        return !mount.source().isEmpty()
                && switch (mount.type()) {
                    case "volume" -> isOnNode(mount.driver(), mount.fileSystem());
                    case "bind" ->
                        !KERNEL_PATH.matcher(mount.source()).matches()
                                && !(mount.readOnly()
                                        && SYSTEM_PATH.matcher(mount.source()).matches());
                    default -> false;
                };
    }

    private static boolean isLocal(ServiceSpec.Mount mount, String source) {
        return isLocal(new TaskTemplate.Mount(
                mount.type(),
                source,
                mount.readOnly().is(true),
                mount.volume().driver().known().orElse(""),
                mount.volume().options().known().getOrDefault("type", "")));
    }

    /** Returns whether a volume with this driver, and this option {@code type}, has its data on the node. */
    public static boolean isOnNode(String driver, String fileSystem) {
        return Set.of("", "local").contains(driver)
                && LOCAL_FILE_SYSTEM.matcher(fileSystem).matches();
    }

    /** Returns whether one of {@link #names} has data that a service writes. Several tasks keep none in a directory of the system. */
    public static boolean isWritten(ServiceSpec service, String name) {
        return (hasOneTask(service) || !SYSTEM_PATH.matcher(name).matches())
                && writtenBy(service).stream()
                        .anyMatch(mount ->
                                name.equals(SENSITIVE) || mount.source().is(name));
    }

    public boolean isEmpty() {
        return names.isEmpty();
    }

    /**
     * Returns the warning for a task that moves.
     *
     * @param cause a sentence that explains why it moves
     * @param resources the resources whose blocks can accept the warning
     */
    public Diagnostic leftBehindWarning(String service, String cause, Address... resources) {
        return VolumeWarnings.DATA_LEFT_BEHIND
                .about(
                        List.of(resources),
                        cause + " " + service + " uses " + this
                                + ". A task that moves to another node starts without that data.")
                .withHint(
                        "Keep the service on the node that `skep ps` shows, with `host` or a constraint."
                                + " If it is meant to move, copy the data first. If it can do without the data, list that in disposable_volumes.");
    }

    /** Returns a phrase for messages, such as {@code the local volume "data"}. */
    @Override
    public String toString() {
        return Stream.of(phrase("the local volume", /* paths= */ false), phrase("the bind mount", /* paths= */ true))
                .flatMap(Optional::stream)
                .collect(Collectors.joining(" and "));
    }

    private Optional<String> phrase(String noun, boolean paths) {
        List<String> listed =
                names.stream().filter(name -> name.startsWith("/") == paths).toList();
        return listed.isEmpty()
                ? Optional.empty()
                : Optional.of(Wording.plural(listed.size(), noun) + " \"" + String.join("\", \"", listed) + "\"");
    }
}
