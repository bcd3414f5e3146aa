package io.skep.swarm.volume.bind;

import io.skep.swarm.service.spec.ServiceSpec;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An absolute path on a host, cleaned as the engine cleans a bind source. It is only ever compared as text, so symbolic links
 * are not followed.
 */
record BindPath(String text) implements Comparable<BindPath> {
    static final BindPath ROOT = new BindPath("/");

    private static final Pattern ON_ANY_SYSTEM = Pattern.compile(
            "/(bin|dev|etc|home|lib|media|mnt|opt|root|run|sbin|srv|tmp|usr|var)?|/(proc|sys)(/.*)?"
                    + "|/dev/(full|kmsg|null|pts|random|shm|tty|urandom|zero)|/usr/(bin|lib|local|local/bin|sbin|share)"
                    + "|/etc/(group|hostname|hosts|localtime|os-release|passwd|resolv\\.conf)|/var/(cache|lib|log|run|tmp)");

    private static final Pattern OF_ENGINE =
            Pattern.compile("/etc/docker|(/var)?/run/(docker|docker\\.sock|containerd|containerd/containerd\\.sock)");

    BindPath {
        Deque<String> names = new ArrayDeque<>();
        for (String name : text.split("/", -1)) {
            if (name.equals("..")) {
                names.pollLast();
            } else if (!name.isEmpty() && !name.equals(".")) {
                names.add(name);
            }
        }
        text = "/" + String.join("/", names);
    }

    /** Returns the known sources of a service's bind mounts, and of its {@code local} volumes that bind a directory. */
    static SortedSet<BindPath> sourcesOf(ServiceSpec service) {
        return service.mounts().stream()
                .flatMap(mount -> sourceOf(mount).stream())
                .filter(source -> source.startsWith("/"))
                .map(BindPath::new)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Optional<String> sourceOf(ServiceSpec.Mount mount) {
        Map<String, String> options = mount.volume().options().known();
        if (mount.type().equals("bind")) {
            return mount.source().known();
        }
        return Optional.ofNullable(options.get("device"))
                .filter(_ -> Set.of("", "local")
                                .contains(mount.volume().driver().known().orElse(""))
                        && options.getOrDefault("o", "").matches("(.*,)?r?bind(,.*)?"));
    }

    /** Returns whether another path is this one, or is inside it. */
    boolean contains(BindPath other) {
        return equals(ROOT) || equals(other) || other.text.startsWith(text + "/");
    }

    /** Returns whether any Linux system with a running engine has this path. */
    boolean isStandard(Optional<String> dataRoot) {
        return ON_ANY_SYSTEM.matcher(text).matches()
                || OF_ENGINE.matcher(text).matches()
                || Stream.of("/containers", "/volumes")
                        .anyMatch(inner -> contains(new BindPath(dataRoot.orElse("/var/lib/docker") + inner)));
    }

    @Override
    public int compareTo(BindPath other) {
        return text.compareTo(other.text);
    }
}
