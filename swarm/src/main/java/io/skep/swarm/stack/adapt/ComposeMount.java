package io.skep.swarm.stack.adapt;

import io.skep.plans.text.SourceRange;
import io.skep.swarm.stack.compose.ShortVolume;
import io.skep.swarm.stack.compose.yaml.YamlNode;
import io.skep.swarm.stack.compose.yaml.YamlNode.Mapping;
import io.skep.swarm.stack.compose.yaml.YamlNode.Scalar;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A named volume or a bind mount of a service.
 *
 * @param source a volume's key, or a path as the file has it
 */
record ComposeMount(String service, boolean isBind, String source, String target, boolean readOnly, YamlNode entry) {

    /** Returns the mounts of a service that have a source. */
    static List<ComposeMount> of(String name, Mapping service) {
        return service.items("volumes").stream()
                .flatMap(entry -> parse(name, entry).stream())
                .toList();
    }

    private static Optional<ComposeMount> parse(String service, YamlNode entry) {
        return entry instanceof Mapping mount ? parseLongSyntax(service, mount) : parseShortSyntax(service, entry);
    }

    private static Optional<ComposeMount> parseLongSyntax(String service, Mapping mount) {
        String type = mount.text("type").orElse("volume");
        boolean isBind = type.equals("bind");
        if (!isBind && !type.equals("volume")) {
            return Optional.empty();
        }
        String target = mount.text("target").orElse("");
        boolean readOnly = mount.text("read_only").equals(Optional.of("true"));
        return mount.text("source").map(source -> new ComposeMount(service, isBind, source, target, readOnly, mount));
    }

    private static Optional<ComposeMount> parseShortSyntax(String service, YamlNode entry) {
        ShortVolume mount = ShortVolume.parse(YamlNode.text(entry).orElse(""));
        boolean readOnly = mount.options().contains("ro");
        return mount.source()
                .map(source ->
                        new ComposeMount(service, ShortVolume.isPath(source), source, mount.target(), readOnly, entry));
    }

    boolean isDockerSocket() {
        return source.endsWith("/docker.sock");
    }

    SourceRange location() {
        return entry.range();
    }

    /** Returns the entry for this mount's target with another source, which is a volume's key or an absolute path. */
    YamlNode from(String otherSource, boolean isReadOnly) {
        String type = ShortVolume.isAbsolute(otherSource) ? "bind" : "volume";
        Mapping mount = AdaptedModel.mapping(Map.of("type", type, "source", otherSource, "target", target), location());
        return isReadOnly
                ? mount.with("read_only", new Scalar("true", YamlNode.ScalarKind.BOOLEAN, location()))
                : mount;
    }
}
