package io.skep.swarm.stack.adapt;

import io.skep.swarm.stack.compose.FilePaths;
import io.skep.swarm.stack.compose.ShortVolume;
import io.skep.swarm.stack.local.EditableFiles;
import io.skep.swarm.stack.local.SettingsFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Resolves and names the paths on this machine that a project's services mount. Not thread-safe. */
final class MountSources {
    /** The places in a container where a program only reads, even if the mount would let it write. */
    private static final Pattern SETTINGS_TARGET =
            Pattern.compile("/docker-entrypoint.*|/usr/share/nginx/.*|(/usr/local)?/etc/.*(\\.d|/provisioning)(/.*)?");

    private final ComposeProject project;
    private final List<ComposeMount> mounts;
    private final Collection<String> reservedKeys;
    private final Map<Path, String> keys = new HashMap<>();
    private final Map<Path, EditableFiles> editable = new HashMap<>();
    private final List<Path> localSources;

    MountSources(ComposeProject project, List<ComposeMount> mounts, Collection<String> reservedKeys) {
        this.project = project;
        this.mounts = mounts;
        this.reservedKeys = reservedKeys;
        this.localSources = localMounts().map(this::localPath).toList();
    }

    /** A path that starts with {@code ${PWD}} is as local as a relative one. */
    boolean isLocal(ComposeMount mount) {
        return mount.isBind()
                && (!ShortVolume.isAbsolute(mount.source())
                        || Path.of(mount.source()).startsWith(projectDirectory()));
    }

    Path projectDirectory() {
        return project.files().path(project.directory());
    }

    Path localPath(ComposeMount mount) {
        String home = project.files().environment().get("HOME");
        if (home != null && mount.source().matches("~(/.*)?")) {
            return Path.of(home + mount.source().substring(1)).normalize();
        }
        // The paths of an included file are relative to that file.
        String file = mount.location().file();
        Path base = project.paths().contains(file)
                ? projectDirectory()
                : project.files().path(FilePaths.directoryOf(file));
        return base.resolve(mount.source()).normalize();
    }

    /** Returns a local mount's key in {@code directories}, which is the same in every clone of the project. */
    String recordedAs(ComposeMount mount) {
        if (mount.source().startsWith("~")) {
            return mount.source();
        }
        Path relative = projectDirectory().relativize(localPath(mount));
        if (relative.toString().isEmpty()) {
            return ".";
        }
        return relative.startsWith("..") ? relative.toString() : "./" + relative;
    }

    /** Returns whether no service writes to a path, or to one above or below it. */
    boolean isOnlyRead(Path source) {
        return localMounts()
                .filter(mount -> overlap(localPath(mount), source))
                .allMatch(mount -> mount.readOnly()
                        || SETTINGS_TARGET.matcher(mount.target()).matches());
    }

    boolean isWrittenFile(Path source) {
        return Files.isRegularFile(source)
                && mountsOf(source).stream()
                        .anyMatch(mount -> !mount.readOnly() && SettingsFiles.isDataFileAt(mount.target()));
    }

    /** Returns the files at a path, if configs can hold them, and no service writes there or above or below. */
    Optional<List<Path>> settingsAt(Path source) {
        if (project.files().path("").startsWith(source) || Files.exists(source.resolve(".git"))) {
            // Neither the state with its keys nor a repository's history belongs in configs.
            return Optional.empty();
        }
        return SettingsFiles.at(source)
                .filter(settings -> localMounts()
                        .filter(mount -> overlap(localPath(mount), source))
                        .allMatch(mount -> onlyReads(mount, source, settings)))
                .map(SettingsFiles::files);
    }

    private boolean onlyReads(ComposeMount mount, Path source, SettingsFiles settings) {
        Path mounted = localPath(mount);
        Optional<SettingsFiles> own = mounted.equals(source) ? Optional.of(settings) : SettingsFiles.at(mounted);
        return mount.readOnly()
                || own.filter(files -> files.areOnlyReadAt(mount.target())).isPresent();
    }

    /** Returns whether another mount of the same service, inside this one, hides a path in the container. */
    boolean isCoveredByInnerMount(ComposeMount mount, Path target) {
        return mounts.stream()
                .filter(other -> other.service().equals(mount.service()))
                .map(other -> Path.of(other.target()))
                .anyMatch(inner ->
                        target.startsWith(inner) && !Path.of(mount.target()).startsWith(inner));
    }

    List<ComposeMount> mountsOf(Path source) {
        return mounts.stream()
                .filter(mount -> mount.isBind() && localPath(mount).equals(source))
                .toList();
    }

    /** Returns the files of a mount, without those that other mounts inside it account for. */
    EditableFiles editableFiles(ComposeMount mount) {
        return editable.computeIfAbsent(localPath(mount), source -> new EditableFiles(source, localSources));
    }

    boolean overlapsAnotherDirectory(Path source) {
        return localMounts()
                .map(this::localPath)
                .anyMatch(other -> !other.equals(source) && overlap(other, source) && !Files.isRegularFile(other));
    }

    private Stream<ComposeMount> localMounts() {
        return mounts.stream().filter(this::isLocal);
    }

    private static boolean overlap(Path one, Path other) {
        return one.startsWith(other) || other.startsWith(one);
    }

    /**
     * Returns the key of the volume, config or secret that replaces a path. The same path always gets the same key. For
     * {@code ./db/data} that is {@code data}, or {@code db-data} after the service {@code db} if the short key is
     * ambiguous or taken.
     */
    String keyOf(ComposeMount mount, Path path) {
        String known = keys.get(path);
        if (known != null) {
            return known;
        }
        String name = String.valueOf(path.getFileName());
        boolean isAmbiguous =
                localMounts().map(this::localPath).anyMatch(other -> !other.equals(path) && other.endsWith(name));
        String base = toKey(isAmbiguous || isTaken(toKey(name)) ? mount.service() + "-" + name : name);
        String key = base;
        for (int number = 2; isTaken(key); number++) {
            key = base + "-" + number;
        }
        keys.put(path, key);
        return key;
    }

    /**
     * Makes a valid key of a file name. It is shortened, because a config's name has at most 64 characters, including
     * the stack's name and a digest.
     */
    private String toKey(String name) {
        String words =
                name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceFirst("^[^a-z]+", "");
        int room = Math.max(8, 46 - project.name().length());
        return words.isEmpty()
                ? "data"
                : words.substring(0, Math.min(room, words.length())).replaceFirst("-$", "");
    }

    private boolean isTaken(String key) {
        return keys.containsValue(key)
                || reservedKeys.contains(key)
                || Stream.of("volumes", "configs", "secrets")
                        .anyMatch(section ->
                                project.model().mapping(section).entries().containsKey(key));
    }
}
