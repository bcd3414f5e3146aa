package io.skep.swarm.stack.adapt;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.text.SourceRange;
import io.skep.swarm.compose.ShortVolume;
import io.skep.swarm.compose.yaml.YamlNode;
import io.skep.swarm.compose.yaml.YamlNode.Mapping;
import io.skep.swarm.stack.adapt.DataGroup.HostPath;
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
    private static final Pattern SECRET_FILE =
            Pattern.compile("(?i).*(\\.key|\\.pem|\\.env|secret[^/]*|passw[^/]*|credential[^/]*|token[^/]*)");

    private static final Pattern PLACE = Pattern.compile("/.*|[A-Za-z0-9][\\w.-]*");

    private final ComposeProject project;
    private final AdaptedModel adapted;
    /** The {@code directories} of the {@code adapt} block: a volume's key or an absolute path, by local path. */
    private final Map<String, String> recorded;

    private final Diagnostics diagnostics;
    private final List<ComposeMount> mounts = new ArrayList<>();
    private final List<ComposeMount> absolute = new ArrayList<>();
    private final MountSources paths;
    private final DataGroups groups = new DataGroups();
    private final Map<String, UnrecordedDirectory> unrecorded = new LinkedHashMap<>();

    MountEquivalents(
            ComposeProject project, AdaptedModel adapted, Map<String, String> recorded, Diagnostics diagnostics) {
        this.project = project;
        this.adapted = adapted;
        this.recorded = recorded;
        this.diagnostics = diagnostics;
        project.services().forEach((name, service) -> mounts.addAll(ComposeMount.of(name, service)));
        paths = new MountSources(project, mounts, recorded.values());
    }

    void adapt() {
        // A block may refer to the volume of a service whose profile is not active.
        recorded.values().stream()
                .filter(place -> !ShortVolume.isAbsolute(place))
                .forEach(key -> defineVolume(key, project.model().range()));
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

    /**
     * Returns the data to place on hosts. Only this method reads the absolute paths on this machine, so a plan does not
     * depend on them.
     */
    List<DataGroup> data() {
        absolute.forEach(mount -> groups.addPath(mount.service(), hostPath(mount.source())));
        return groups.list();
    }

    List<UnrecordedDirectory> unrecorded() {
        return List.copyOf(unrecorded.values());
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
            } else if (!PLACE.matcher(place).matches()) {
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
        switch (LocalContent.of(source)) {
            case LocalContent.SmallFiles(List<Path> files)
            when Files.isRegularFile(source) || paths.isOnlyRead(source) -> toConfigs(mount, source, files);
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
                    mount.service(), mount.source() + " has no data here, so the volume " + key + " takes its place.");
            propose(mount, key);
        }
    }

    private void propose(ComposeMount mount, String place) {
        String source = paths.recordedAs(mount);
        unrecorded.putIfAbsent(source, new UnrecordedDirectory(source, place, mount.service(), mount.location()));
        moveTo(mount, place);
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

    private void toConfigs(ComposeMount mount, Path source, List<Path> files) {
        String form = files.size() > 1 ? "a config or secret for each file" : "a " + kindOf(files.getFirst());
        adapted.note(
                mount.service(), mount.source() + " is not on the nodes, so it is mounted read-only as " + form + ".");
        replace(mount, List.of());
        for (Path file : files) {
            String section = kindOf(file) + "s";
            String key = paths.keyOf(mount, file);
            String target =
                    Path.of(mount.target()).resolve(source.relativize(file)).toString();
            String path = project.files().path("").relativize(file).toString();
            adapted.set(AdaptedModel.mapping(Map.of("file", path), mount.location()), section, key);
            Map<String, String> use = Files.isExecutable(file)
                    ? Map.of("source", key, "target", target, "mode", "0555")
                    : Map.of("source", key, "target", target);
            adapted.add(AdaptedModel.mapping(use, mount.location()), "services", mount.service(), section);
        }
    }

    /** A file that seems to be confidential becomes a secret, because plans and states show a config's content. */
    private String kindOf(Path file) {
        return SECRET_FILE
                        .matcher(paths.projectDirectory().relativize(file).toString())
                        .matches()
                ? "secret"
                : "config";
    }

    /** No block creates this path, so that the service cannot start until the user has copied the data there. */
    private void proposeCopyOnHost(ComposeMount mount, Path source) {
        String path = pathOnHost(mount, source);
        adapted.note(
                mount.service(),
                mount.source() + " holds data, so the service mounts your copy of it at " + path + " on one host.");
        propose(mount, path);
        String local = project.files().path("").relativize(source).toString();
        groups.addPath(mount.service(), new HostPath(path, Optional.of(local.isEmpty() ? "." : local), false));
    }

    private void proposeEmptyDirectoryOnHost(ComposeMount mount, Path source) {
        String path = pathOnHost(mount, source);
        adapted.note(
                mount.service(),
                mount.source() + " overlaps another mount, so it becomes the directory " + path + " on one host.");
        propose(mount, path);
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
        if (source.endsWith("/docker.sock")) {
            if (!isGlobal(mount)) {
                constrain(
                        mount,
                        "It uses the Docker socket, so it runs on a manager. It sees only that node's containers.",
                        "node.role==manager");
                groups.requireManager(mount.service());
            }
        } else if (source.equals("/etc/timezone")) {
            adapted.note(
                    mount.service(),
                    "/etc/timezone is not mounted, because newer systems lack it. Set TZ if the service needs it.");
            replace(mount, List.of());
        } else if (source.equals("/etc/localtime") && !mount.readOnly()) {
            adapted.note(mount.service(), "/etc/localtime is the node's own, so it is mounted read-only.");
            replace(mount, List.of(mount.from(source, true)));
        } else if (SYSTEM_PATH.matcher(source).matches() || isGlobal(mount)) {
            adapted.note(mount.service(), source + " is that of the node that runs the service.");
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
                "node.labels." + DataGroup.filesLabel(project.name()) + "==true");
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
