package io.skep.swarm.stack.convert;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.stack.compose.ComposeMerger;
import io.skep.swarm.stack.compose.ShortVolume;
import io.skep.swarm.stack.compose.StackNames;
import io.skep.swarm.stack.compose.yaml.YamlNode;
import io.skep.swarm.stack.compose.yaml.YamlNode.Mapping;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Converts mounts in short or long syntax. Each node creates a volume when it needs it, so the volume's settings are
 * part of the mount.
 */
final class VolumesConverter {

    private static final String SHARED_MEMORY = "/dev/shm";
    private static final String RELABEL_UNSUPPORTED =
            "A swarm does not relabel files for SELinux. Label them on the nodes.";

    private static final String IMAGE_UNSUPPORTED =
            "A swarm does not mount images. Build the files into the service's image.";

    private static final Set<String> PROPAGATIONS =
            Set.of("private", "rprivate", "shared", "rshared", "slave", "rslave");

    /** The engine labels a volume for SELinux by itself, so these matter only for a bind mount. */
    private static final Set<String> RELABEL_OPTIONS = Set.of("z", "Z");

    /** The options of the short syntax that need no setting of their own. Consistency has no effect on Linux. */
    private static final Set<String> PLAIN_OPTIONS = Set.of("ro", "rw", "cached", "consistent", "delegated");

    /** The options that the engine gives every tmpfs mount. */
    private static final Set<String> TMPFS_DEFAULTS = Set.of("rw", "noexec", "nosuid", "nodev");

    private VolumesConverter() {}

    static void convert(ComposeService service) {
        for (YamlNode volume : service.definition().items("volumes")) {
            if (volume instanceof Mapping mapping) {
                convertMount(service, mapping);
            } else {
                convertMount(service, ShortVolume.parse(YamlNode.text(volume).orElse("")), volume.range());
            }
        }
    }

    private static void convertMount(ComposeService service, ShortVolume volume, SourceRange location) {
        String type = volume.source().filter(ShortVolume::isPath).isPresent() ? "bind" : "volume";
        BlockDraft mount = addMount(service, "volumes", type, volume.target(), location);
        volume.source().ifPresent(source -> convertSource(service, mount, type, source, location));
        if (volume.options().lastIndexOf("ro") > volume.options().lastIndexOf("rw")) {
            mount.put("read_only", Values.bool(true), location);
        }
        for (String option : volume.options()) {

            if (PROPAGATIONS.contains(option)) {
                mount.block("bind", location).put("propagation", Values.text(option), location);
            } else if (option.equals("nocopy")) {
                mount.block("volume", location).put("no_copy", Values.bool(true), "nocopy", location);
            } else if (RELABEL_OPTIONS.contains(option)) {
                if (type.equals("bind")) {
                    service.reportUnsupported("volumes", RELABEL_UNSUPPORTED, location);
                }
            } else if (!PLAIN_OPTIONS.contains(option)) {
                service.reportError("volumes", "Unknown mount option \"" + option + "\".", location);
            }
        }
    }

    private static void convertMount(ComposeService service, Mapping volume) {
        SourceRange location = volume.range();
        String type = volume.text("type").orElse("volume");
        if (type.equals("image")) {
            service.reportUnsupported("volumes.type", IMAGE_UNSUPPORTED, volume.keyRange("type"));
            return;
        }
        BlockDraft mount =
                addMount(service, "volumes", type, volume.text("target").orElse(""), location);
        volume.text("source")
                .ifPresent(source -> convertSource(service, mount, type, source, volume.keyRange("source")));
        mount.copy(volume, "read_only");
        service.reportUnsupported("volumes", volume, Map.of("image", IMAGE_UNSUPPORTED));
        volume.nested("bind").ifPresent(settings -> convertBindOptions(service, settings, mount));
        volume.nested("volume").ifPresent(settings -> {
            BlockDraft options = mount.block("volume", location)
                    .copyAs("no_copy", settings, "nocopy")
                    .copy(settings, "subpath");
            if (settings.has("labels")) {
                Entries labels = Values.textEntries(ComposeMerger.strings(settings, "labels"));
                options.add("labels", labels, "labels", settings.keyRange("labels"));
            }
        });
        volume.nested("tmpfs").ifPresent(settings -> {
            BlockDraft options = mount.block("tmpfs", location).copy(settings, "size");
            FileMountsConverter.copyMode(service, "volumes.tmpfs", settings, options);
        });
    }

    private static void convertBindOptions(ComposeService service, Mapping settings, BlockDraft mount) {
        service.reportUnsupported("volumes.bind", settings, Map.of("selinux", RELABEL_UNSUPPORTED));
        if (settings.text("propagation").isPresent()) {
            mount.block("bind", settings.range()).copy(settings, "propagation");
        }
        String recursive = settings.text("recursive").orElse("enabled");
        SourceRange location = settings.keyRange("recursive");
        if (recursive.equals("disabled")) {
            mount.block("bind", location).put("non_recursive", Values.bool(true), "recursive", location);
        } else if (!recursive.equals("enabled")) {
            service.reportUnsupported(
                    "volumes.bind.recursive", "A swarm supports only \"enabled\" and \"disabled\".", location);
        }
    }

    /** Starts a {@code mount} block for a key of the service. */
    private static BlockDraft addMount(
            ComposeService service, String key, String type, String target, SourceRange location) {
        if (target.isEmpty()) {
            service.reportError(key, "A mount needs a target, the path in the container.", location);
        }
        return service.draft()
                .block("mount", key, location)
                .put("type", Values.text(type), location)
                .put("target", Values.text(target), location);
    }

    private static void convertSource(
            ComposeService service, BlockDraft mount, String type, String source, SourceRange location) {
        if (type.equals("bind") || type.equals("npipe")) {
            if (type.equals("bind") && !ShortVolume.isAbsolute(source)) {
                reportLocalPath(service, source, location);
            }
            mount.put("source", Values.text(source), location);
            return;
        }
        Optional<Mapping> declared = service.stack().findDefinition("volumes", source);
        if (declared.isEmpty()) {
            service.reportError(
                    "volumes", "The volume \"" + source + "\" is not defined in the top-level volumes.", location);
            return;
        }
        convertNamedVolume(service.stack(), mount, source, declared.get(), location);
    }

    private static void reportLocalPath(ComposeService service, String source, SourceRange location) {
        service.stack()
                .diagnostics()
                .add(Diagnostic.error(
                                "Local path in a bind mount",
                                "\"" + service.path("volumes") + "\" mounts " + source
                                        + ", a path relative to the Compose file. The nodes of a swarm do not have that path.",
                                location)
                        .withHint("Use a config or secret for a file, a volume for data, or an absolute path"
                                + " that exists on every node."));
    }

    private static void convertNamedVolume(
            StackModel stack, BlockDraft mount, String key, Mapping declared, SourceRange location) {
        mount.put("source", Values.text(stack.names().volumeName(key, declared)), location);
        if (StackNames.isExternal(declared)) {
            return;
        }
        BlockDraft volume = mount.block("volume", location);
        volume.put("labels", stack.names().labels(declared), declared.range());
        volume.copy(declared, "driver");
        volume.copyMapAs("options", declared, "driver_opts", "driver_opts");
        if (declared.has("driver_opts") && declared.text("driver").isEmpty()) {
            volume.put("driver", Values.text("local"), declared.keyRange("driver_opts"));
        }
    }

    /**
     * Converts {@code tmpfs} and {@code shm_size} to tmpfs mounts. A mount at {@code /dev/shm} is a swarm's only way to
     * set the size of shared memory. Call this after the other mounts are converted, because an explicit mount at that
     * path takes precedence.
     */
    static void convertTmpfs(ComposeService service) {
        service.definition().items("tmpfs").forEach(item -> convertTmpfsEntry(service, item));
        Optional<String> size = service.definition().text("shm_size");
        if (size.isPresent() && !service.draft().hasBlockWith("mount", "target", Values.text(SHARED_MEMORY))) {
            SourceRange location = service.location("shm_size");
            addMount(service, "shm_size", "tmpfs", SHARED_MEMORY, location)
                    .block("tmpfs", location)
                    .put("size", Values.text(size.get()), location);
        }
    }

    private static void convertTmpfsEntry(ComposeService service, YamlNode item) {
        SourceRange location = item.range();
        String text = YamlNode.text(item).orElse("");
        int colon = text.indexOf(':');
        String target = colon < 0 ? text : text.substring(0, colon);
        BlockDraft mount = addMount(service, "tmpfs", "tmpfs", target, location);
        for (String option :
                colon < 0 ? new String[0] : text.substring(colon + 1).split(",", -1)) {
            if (option.startsWith("size=")) {
                mount.block("tmpfs", location).put("size", Values.text(option.substring(5)), location);
            } else if (option.startsWith("mode=")) {
                Value mode = FileMountsConverter.toOctal(YamlNode.stringScalar(option.substring(5), location));
                mount.block("tmpfs", location).put("mode", mode, location);
            } else if (!TMPFS_DEFAULTS.contains(option)) {
                service.reportUnsupported(
                        "tmpfs",
                        "A tmpfs mount in a stack supports only size= and mode=, not \"" + option + "\".",
                        location);
            }
        }
    }
}
