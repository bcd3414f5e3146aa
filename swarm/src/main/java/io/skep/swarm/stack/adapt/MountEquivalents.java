package io.skep.swarm.stack.adapt;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import io.skep.plans.text.SourceRange;
import io.skep.swarm.service.mount.VolumeAccess;
import io.skep.swarm.stack.adapt.DataGroup.HostPath;
import io.skep.swarm.stack.compose.ShortVolume;
import io.skep.swarm.stack.compose.StackNames;
import io.skep.swarm.stack.compose.yaml.YamlNode;
import io.skep.swarm.stack.compose.yaml.YamlNode.Mapping;
import io.skep.swarm.stack.local.DirectoryAccess;
import io.skep.swarm.stack.local.LocalContent;
import io.skep.swarm.stack.local.SettingsFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Gives each bind mount a form that works on a swarm's nodes, which do not have this machine's files. Not thread-safe.
 *
 * <ul>
 *   <li>A small file, such as {@code ./nginx.conf}, becomes a config or a secret.
 *   <li>So does each file of a directory that is only read.
 *   <li>Sources that the service's image has too are not mounted.
 *   <li>A directory that is empty or missing, such as {@code ./pgdata}, becomes a volume.
 *   <li>A directory with data becomes a path under {@code /srv} on one host, to which the user copies the data.
 *   <li>A system path, such as {@code /proc}, stays. The Docker socket also constrains the service to a manager.
 *   <li>Any other absolute path stays, and constrains the service to the host that has the stack's files.
 * </ul>
 *
 * <p>The choice for a directory depends on what it holds on this machine. So it is only proposed here, and the
 * {@code adapt} block records it in {@code directories}. A recorded choice always wins.
 */
final class MountEquivalents {
    private static final Pattern SYSTEM_PATH =
            Pattern.compile("/|/(proc|sys|dev|run|tmp|etc|usr|lib|boot|var/(run|log|lib/docker))(/.*)?");

    private static final Pattern FILE_NAME =
            Pattern.compile(".*/([^/.][^/]*\\.(?!d$)[a-zA-Z]{1,6}|[A-Z][a-z]+file|\\.env)");

    private static final Pattern PLACE = Pattern.compile("/.*|[A-Za-z0-9][\\w.-]*");

    private final ComposeProject project;
    private final AdaptedModel adapted;
    private final Adaptation adaptation;
    /** The {@code directories} of the {@code adapt} block: a volume's key or an absolute path, by local path. */
    private final Map<String, String> recorded;

    private final Diagnostics diagnostics;
    private final List<ComposeMount> mounts = new ArrayList<>();
    private final List<ComposeMount> absolute = new ArrayList<>();
    private final MountSources paths;
    private final SourceMounts sources;
    private final ConfigMounts configs;
    private final DataGroups groups = new DataGroups();
    private final Map<String, UnrecordedDirectory> unrecorded = new LinkedHashMap<>();

    MountEquivalents(ComposeProject project, AdaptedModel adapted, Adaptation adaptation, Diagnostics diagnostics) {
        this.project = project;
        this.adapted = adapted;
        this.adaptation = adaptation;
        this.recorded = adaptation.directories();
        this.diagnostics = diagnostics;
        project.services().forEach((name, service) -> mounts.addAll(ComposeMount.of(name, service)));
        paths = new MountSources(project, mounts, recorded.values());
        sources = new SourceMounts(project, adapted, paths);
        configs = new ConfigMounts(project, adapted, paths);
    }

    void adapt() {
        // A block may refer to the volume of a service whose profile is not active.
        recorded.values().stream()
                .filter(place -> !ShortVolume.isAbsolute(place) && !place.equals(SourceMounts.IMAGE))
                .forEach(key -> defineVolume(key, project.model().range()));
        dropSources();
        for (ComposeMount mount : mounts) {
            if (!mount.isBind()) {
                addNamedVolume(mount);
            } else if (paths.isLocal(mount)) {
                adaptLocal(mount);
            } else {
                adaptAbsolute(mount);
            }
        }
    }

    /** This comes first, because a mount of the whole project overlaps all others. */
    private void dropSources() {
        List<ComposeMount> dropped = mounts.stream()
                .filter(paths::isLocal)
                .filter(this::isPlacedInImage)
                .toList();
        for (ComposeMount mount : dropped) {
            if (!recorded.containsKey(paths.recordedAs(mount))) {
                remember(mount, SourceMounts.IMAGE, VolumeAccess.UNSET, Optional.empty());
            } else if (sources.buildOf(mount).isEmpty()) {
                diagnostics.add(Diagnostic.error(
                                "Directory has no place in the swarm",
                                "\"directories\" says that the image has " + mount.source() + ", but " + mount.service()
                                        + " has no build.",
                                mount.location())
                        .withHint("Give the service a build that copies those files, or remove its mount."));
            }
            sources.drop(mount);
        }
        mounts.removeAll(dropped);
    }

    private boolean isPlacedInImage(ComposeMount mount) {
        String place = recorded.get(paths.recordedAs(mount));
        return place == null ? sources.areInImages(mount) : place.equals(SourceMounts.IMAGE);
    }

    /**
     * Returns the data to place on hosts. Only this method reads the absolute paths on this machine, so a plan does not
     * depend on them.
     */
    List<DataGroup> data() {
        for (ComposeMount mount : absolute) {
            groups.addPath(mount.service(), hostPath(mount.source()));
            groups.setAccess(mount.source(), accessOf(paths.localPath(mount)));
        }
        return groups.list();
    }

    List<UnrecordedDirectory> unrecorded() {
        return List.copyOf(unrecorded.values());
    }

    Map<String, String> checksumsOfCopies() {
        Map<String, String> checksums = new LinkedHashMap<>();
        unrecorded.forEach((source, directory) -> directory.checksum().ifPresent(sum -> checksums.put(source, sum)));
        return checksums;
    }

    /** Warns once of each recorded directory whose edits the services do not see. */
    void checkEdits(Address stack, StackNames names) {
        UndeployedEdits edits = new UndeployedEdits(stack, names, adaptation, paths, sources);
        recorded.forEach((source, place) -> mounts.stream()
                .filter(mount -> paths.isLocal(mount) && paths.recordedAs(mount).equals(source))
                .flatMap(mount -> edits.check(mount, place).stream())
                .findFirst()
                .ifPresent(diagnostics::add));
    }

    /** Reports the entries of {@code directories} that are invalid, or that no service of any profile mounts. */
    void checkEntries(SourceRange location) {
        Mapping services = project.model().mapping("services");
        List<String> mounted = services.entries().keySet().stream()
                .flatMap(name -> ComposeMount.of(name, services.mapping(name)).stream())
                .filter(paths::isLocal)
                .map(paths::recordedAs)
                .toList();
        recorded.forEach((source, place) -> {
            if (!mounted.contains(source)) {
                diagnostics.add(Diagnostic.error(
                                "No such mount in the stack",
                                "\"directories\" has \"" + source + "\", but no service of "
                                        + project.paths().getFirst() + " mounts that path.",
                                location)
                        .withHint(
                                "If the mount has another path now, write that here, as in \"./data\", and the service keeps its data."
                                        + " Otherwise remove the entry."));
            } else if (!PLACE.matcher(place).matches() && !place.equals(SourceMounts.IMAGE)) {
                diagnostics.error(
                        "Invalid value",
                        "The place of \"" + source
                                + "\" must be a volume's key, such as \"data\", or an absolute path.",
                        location);
            }
        });
    }

    /**
     * Notes that a named volume needs a host. That does not hold for a volume with a driver or options, which may be
     * shared storage, or for a global service, which wants a volume on each node.
     */
    private void addNamedVolume(ComposeMount mount) {
        Mapping volume = project.model().mapping("volumes").mapping(mount.source());
        if (volume.text("driver").orElse("local").equals("local") && !volume.has("driver_opts") && !isGlobal(mount)) {
            groups.addVolume(mount.service(), mount.source());
        }
    }

    private boolean isGlobal(ComposeMount mount) {
        return project.model()
                .mapping("services")
                .mapping(mount.service())
                .mapping("deploy")
                .text("mode")
                .orElse("")
                .startsWith("global");
    }

    /**
     * A recorded choice applies regardless of what this machine has at the path, so that every clone of the project
     * plans the same.
     */
    private void adaptLocal(ComposeMount mount) {
        String place = recorded.get(paths.recordedAs(mount));
        if (place != null) {
            moveTo(mount, place);
            return;
        }
        Path source = paths.localPath(mount);
        if (paths.isWrittenFile(source)) {
            proposeCopyOnHost(mount, source);
            return;
        }
        Optional<List<Path>> settings = paths.settingsAt(source);
        if (settings.isPresent()) {
            configs.replace(mount, settings.get());
            return;
        }
        switch (LocalContent.of(source)) {
            case LocalContent.SmallFiles(List<Path> files)
            when Files.isRegularFile(source) || paths.isOnlyRead(source) -> configs.replace(mount, files);
            case LocalContent.NoContent _ -> adaptEmpty(mount, source);
            case LocalContent.SmallFiles _, LocalContent.OtherData _ -> proposeCopyOnHost(mount, source);
        }
    }

    private void adaptEmpty(ComposeMount mount, Path source) {
        if (!Files.isDirectory(source) && FILE_NAME.matcher(source.toString()).matches()) {
            diagnostics.add(Diagnostic.error(
                            "Cannot read file",
                            mount.service() + " mounts " + mount.source() + ", which does not exist.",
                            mount.location())
                    .withHint("Create that file, or an empty directory if it is one."));
            replace(mount, List.of());
        } else if (paths.overlapsAnotherDirectory(source)) {
            // Two volumes could not show the same files, as a directory and one inside it do.
            proposeEmptyDirectoryOnHost(mount, source);
        } else {
            String key = paths.keyOf(mount, source);
            adapted.note(
                    mount.service(), mount.source() + " has no data yet, so the volume " + key + " takes its place.");
            proposeEmpty(mount, key);
        }
    }

    private void proposeEmpty(ComposeMount mount, String place) {
        VolumeAccess access = accessOf(paths.localPath(mount));
        groups.setAccess(place, access);
        if (access.isSet() && isGlobal(mount) && !ShortVolume.isAbsolute(place)) {
            adapted.note(
                    mount.service(),
                    "The volume " + place + " belongs to root on each host, unless the image has " + mount.target()
                            + ".");
        }
        remember(mount, place, access, Optional.empty());
        moveTo(mount, place);
    }

    private VolumeAccess accessOf(Path directory) {
        List<String> users = paths.mountsOf(directory).stream()
                .filter(mount -> !mount.readOnly())
                .flatMap(mount -> adapted.service(mount.service()).text("user").stream())
                .toList();
        return DirectoryAccess.of(directory, users);
    }

    private void remember(ComposeMount mount, String place, VolumeAccess access, Optional<String> checksum) {
        String source = paths.recordedAs(mount);
        unrecorded.putIfAbsent(
                source,
                new UnrecordedDirectory(
                        source,
                        place,
                        mount.service(),
                        mount.location(),
                        access,
                        checksum,
                        checksum.isPresent() && fitsConfigs(mount),
                        LocalContent.excessiveSize(paths.localPath(mount))));
    }

    private void moveTo(ComposeMount mount, String place) {
        replace(mount, List.of(mount.from(place, mount.readOnly())));
        if (ShortVolume.isAbsolute(place)) {
            pin(mount);
            return;
        }
        defineVolume(place, mount.location());
        if (!isGlobal(mount)) {
            groups.addVolume(mount.service(), place);
        }
    }

    private void defineVolume(String key, SourceRange location) {
        if (!adapted.model().mapping("volumes").entries().containsKey(key)) {
            adapted.set(new Mapping(Map.of(), location), "volumes", key);
        }
    }

    private void replace(ComposeMount mount, List<YamlNode> others) {
        adapted.replace(mount.service(), "volumes", mount.entry(), others);
    }

    /** No block creates this path, so that the service cannot start until the user has copied the data there. */
    private void proposeCopyOnHost(ComposeMount mount, Path source) {
        String path = pathOnHost(mount, source);
        adapted.note(
                mount.service(),
                mount.source() + " holds data, so the service mounts your copy of it at " + path + ".");
        Optional<String> checksum = paths.editableFiles(mount).checksum();
        if (checksum.isPresent()) {
            adapted.note(
                    mount.service(),
                    "Later edits of " + mount.source() + " do not reach that copy." + adviceForEdits(mount));
        }
        remember(mount, path, VolumeAccess.UNSET, checksum);
        moveTo(mount, path);
        String local = project.files().path("").relativize(source).toString();
        groups.addPath(mount.service(), new HostPath(path, Optional.of(local.isEmpty() ? "." : local), false));
    }

    private boolean fitsConfigs(ComposeMount mount) {
        return !mount.readOnly() && SettingsFiles.at(paths.localPath(mount)).isPresent();
    }

    private String adviceForEdits(ComposeMount mount) {
        Optional<String> forSettings = fitsConfigs(mount)
                ? Optional.of(
                        "If the service only reads it, mount it with :ro, and remove it from the topology's directories.")
                : Optional.empty();
        return sources.advice(mount)
                .or(() -> forSettings)
                .map(advice -> " " + advice)
                .orElse("");
    }

    private void proposeEmptyDirectoryOnHost(ComposeMount mount, Path source) {
        String path = pathOnHost(mount, source);
        adapted.note(
                mount.service(),
                mount.source() + " overlaps another mount, so it becomes the directory " + path + " on one host.");
        proposeEmpty(mount, path);
        groups.addPath(mount.service(), new HostPath(path, Optional.empty(), true));
    }

    private String pathOnHost(ComposeMount mount, Path source) {
        Path relative = source.startsWith(paths.projectDirectory())
                ? paths.projectDirectory().relativize(source)
                : Path.of(paths.keyOf(mount, source));
        return Path.of("/srv", project.name()).resolve(relative).toString();
    }

    private void adaptAbsolute(ComposeMount mount) {
        String source = mount.source();
        if (mount.isDockerSocket()) {
            if (!isGlobal(mount)) {
                constrain(
                        mount,
                        "It uses the Docker socket, so it runs on a manager. It sees only that host's containers.",
                        "node.role==manager");
                groups.requireManager(mount.service());
            }
        } else if (source.equals("/etc/timezone")) {
            adapted.note(
                    mount.service(),
                    "/etc/timezone is not mounted, because newer systems lack it. Set TZ if the service needs it.");
            replace(mount, List.of());
        } else if (source.equals("/etc/localtime") && !mount.readOnly()) {
            adapted.note(mount.service(), "/etc/localtime is the host's own, so it is mounted read-only.");
            replace(mount, List.of(mount.from(source, true)));
        } else if (SYSTEM_PATH.matcher(source).matches() || isGlobal(mount)) {
            adapted.note(mount.service(), source + " is that of whichever host runs the service.");
        } else {
            pin(mount);
            absolute.add(mount);
        }
    }

    private static HostPath hostPath(String source) {
        boolean hasData = !(LocalContent.of(Path.of(source)) instanceof LocalContent.NoContent);
        return new HostPath(
                source,
                Optional.of(source).filter(_ -> hasData),
                !hasData && !FILE_NAME.matcher(source).matches());
    }

    private void pin(ComposeMount mount) {
        constrain(
                mount,
                "It runs on the host that has its bind mounts.",
                HostPorts.constraintOn(DataGroup.filesLabel(project.name())));
    }

    private void constrain(ComposeMount mount, String reason, String constraint) {
        adapted.note(mount.service(), reason);
        if (!adapted.service(mount.service())
                .mapping("deploy")
                .mapping("placement")
                .texts("constraints")
                .contains(constraint)) {
            adapted.add(
                    YamlNode.stringScalar(constraint, mount.location()),
                    "services",
                    mount.service(),
                    "deploy",
                    "placement",
                    "constraints");
        }
    }
}
