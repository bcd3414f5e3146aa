package io.skep.swarm.stack.convert;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Values;
import io.skep.swarm.compose.ShortVolume;
import io.skep.swarm.compose.StackNames;
import io.skep.swarm.compose.yaml.YamlNode;
import io.skep.swarm.compose.yaml.YamlNode.Mapping;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Mounts, in both spellings. A volume is made by the node that needs it, so its settings stand in the mount. */
final class VolumesConverter {

    private static final String RELABELLED = "A swarm gives files no label for SELinux. Do it on the nodes.";
    private static final String CONSISTENCY = "A swarm keeps no such setting, which means nothing on Linux.";
    private static final String IMAGES = "A swarm mounts no images. Build what is needed into the service's own.";

    private static final Set<String> PROPAGATIONS =
            Set.of("private", "rprivate", "shared", "rshared", "slave", "rslave");

    private static final Map<String, String> WITHOUT_SHORT = Map.of(
            "z", RELABELLED,
            "Z", RELABELLED,
            "cached", CONSISTENCY,
            "consistent", CONSISTENCY,
            "delegated", CONSISTENCY);
    private static final Map<String, String> WITHOUT = Map.of("consistency", CONSISTENCY, "image", IMAGES);
    private static final Map<String, String> WITHOUT_IN_BIND = Map.of(
            "create_host_path",
            "A swarm makes no folders on its nodes, and a task fails where one is missing. Make it before.",
            "selinux",
            RELABELLED);

    private VolumesConverter() {}

    static void lower(ComposeService written) {
        for (YamlNode volume : written.service().get("volumes").map(YamlNode::items).orElse(List.of())) {
            if (volume instanceof Mapping mapping) {
                one(written, mapping);
            } else {
                one(written, ShortVolume.parse(YamlNode.text(volume).orElse("")), volume.range());
            }
        }
    }

    private static void one(ComposeService written, ShortVolume volume, SourceRange place) {
        String type = volume.source().filter(ShortVolume::isPath).isPresent() ? "bind" : "volume";
        Optional<BlockDraft> mount = mount(written, "volumes", type, volume.target(), place);
        if (mount.isEmpty()) {
            return;
        }
        volume.source().ifPresent(source -> source(written, mount.get(), type, source, place));
        if (volume.options().lastIndexOf("ro") > volume.options().lastIndexOf("rw")) {
            mount.get().put("read_only", Values.bool(true), "read_only", place);
        }
        for (String option : volume.options()) {
            String why = WITHOUT_SHORT.get(option);
            if (PROPAGATIONS.contains(option)) {
                inner(mount.get(), "bind", place)
                        .ifPresent(bind -> bind.put("propagation", Values.text(option), "propagation", place));
            } else if (option.equals("nocopy")) {
                inner(mount.get(), "volume", place)
                        .ifPresent(inner -> inner.put("no_copy", Values.bool(true), "nocopy", place));
            } else if (why != null) {
                written.leftOut("volumes", "\"" + option + "\": " + why, place);
            } else if (!option.equals("ro") && !option.equals("rw")) {
                written.wrong("volumes", "There is no option \"" + option + "\" of a mount.", place);
            }
        }
    }

    private static void one(ComposeService written, Mapping volume) {
        SourceRange place = volume.range();
        String type = volume.text("type").orElse("volume");
        if (type.equals("image")) {
            written.leftOut("volumes.type", IMAGES, volume.place("type"));
            return;
        }
        Optional<BlockDraft> made =
                mount(written, "volumes", type, volume.text("target").orElse(""), place);
        if (made.isEmpty()) {
            return;
        }
        BlockDraft mount = made.get();
        volume.text("source").ifPresent(source -> source(written, mount, type, source, volume.place("source")));
        ComposeService.scalars(volume, mount, "read_only");
        written.stack().leftOut().tell(written.path("volumes"), volume, WITHOUT);
        ComposeService.inner(volume, "bind").ifPresent(from -> bind(written, from, mount));
        ComposeService.inner(volume, "volume")
                .ifPresent(from -> inner(mount, "volume", place).ifPresent(inner -> {
                    ComposeService.scalar(from, "nocopy", "nocopy", inner, "no_copy");
                    ComposeService.scalars(from, inner, "subpath");
                    from.get("labels")
                            .ifPresent(labels ->
                                    inner.add("labels", ComposeService.dictionary(labels), "labels", from.place("labels")));
                }));
        ComposeService.inner(volume, "tmpfs")
                .ifPresent(from -> inner(mount, "tmpfs", place).ifPresent(inner -> {
                    ComposeService.scalars(from, inner, "size");
                    from.get("mode")
                            .ifPresent(mode -> inner.put(
                                    "mode", FilesConverter.mode(written, "volumes.tmpfs", mode), "mode", mode.range()));
                }));
    }

    private static void bind(ComposeService written, Mapping from, BlockDraft mount) {
        written.stack().leftOut().tell(written.path("volumes.bind"), from, WITHOUT_IN_BIND);
        if (from.text("propagation").isPresent()) {
            inner(mount, "bind", from.range()).ifPresent(bind -> ComposeService.scalars(from, bind, "propagation"));
        }
        String recursive = from.text("recursive").orElse("enabled");
        SourceRange place = from.place("recursive");
        if (recursive.equals("disabled")) {
            inner(mount, "bind", place)
                    .ifPresent(bind -> bind.put("non_recursive", Values.bool(true), "recursive", place));
        } else if (!recursive.equals("enabled")) {
            written.leftOut("volumes.bind.recursive", "A swarm knows enabled and disabled only.", place);
        }
    }

    /** Begins a mount that a key of the service asks for. */
    static Optional<BlockDraft> mount(ComposeService written, String key, String type, String target, SourceRange place) {
        if (target.isEmpty()) {
            written.wrong(key, "A mount needs a target, the path in the container.", place);
        }
        Optional<BlockDraft> mount = written.draft().block("mount", key, place);
        mount.ifPresent(draft -> draft.put("type", Values.text(type), "type", place)
                .put("target", Values.text(target), "target", place));
        return mount;
    }

    private static Optional<BlockDraft> inner(BlockDraft mount, String name, SourceRange place) {
        return mount.block(name, name, place);
    }

    private static void source(ComposeService written, BlockDraft mount, String type, String source, SourceRange place) {
        if (type.equals("bind") || type.equals("npipe")) {
            if (type.equals("bind") && !ShortVolume.isAbsolute(source)) {
                ofThisMachine(written, source, place);
            }
            mount.put("source", Values.text(source), "source", place);
            return;
        }
        Optional<Mapping> declared = written.stack().declared("volumes", source);
        if (declared.isEmpty()) {
            written.wrong("volumes", "The volume \"" + source + "\" is not among the volumes of the file.", place);
            return;
        }
        volume(written.stack(), mount, source, declared.get(), place);
    }

    private static void ofThisMachine(ComposeService written, String source, SourceRange place) {
        written.stack()
                .leftOut()
                .problems()
                .add(Diagnostic.error(
                                "Path of this machine",
                                "\"" + written.path("volumes") + "\" mounts " + source
                                        + ", a path beside the Compose file, which the nodes of a swarm do not have.",
                                place)
                        .withHint("Name a config or secret for a file, a volume for data, or an absolute path"
                                + " that every node has."));
    }

    private static void volume(StackModel stack, BlockDraft mount, String key, Mapping declared, SourceRange place) {
        boolean external = StackNames.external(declared);
        String name = external
                ? StackNames.external("volume", key, declared).name()
                : declared.text("name").orElse(stack.names().name(key));
        mount.put("source", Values.text(name), "source", place);
        if (external) {
            return;
        }
        inner(mount, "volume", place).ifPresent(volume -> {
            volume.put("labels", stack.names().labels(declared.get("labels")), "labels", declared.range());
            ComposeService.scalars(declared, volume, "driver");
            declared.get("driver_opts").ifPresent(options -> {
                volume.put("options", ComposeService.dictionary(options), "driver_opts", declared.place("driver_opts"));
                if (declared.text("driver").isEmpty()) {
                    volume.put("driver", Values.text("local"), "driver", declared.place("driver_opts"));
                }
            });
        });
    }
}
