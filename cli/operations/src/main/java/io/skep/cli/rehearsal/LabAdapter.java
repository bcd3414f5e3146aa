package io.skep.cli.rehearsal;

import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.build.ImageSchema;
import io.skep.swarm.build.ImageType;
import io.skep.swarm.document.ObjectNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Removes the settings of one resource that a lab host cannot honor, and those through which its engine or its
 * workloads would reach a real system, such as a log collector or an NFS server.
 */
record LabAdapter(Address address, CopyDifferences differences) {
    private static final Set<String> LOCAL_LOG_DRIVERS = Set.of("json-file", "local", "journald", "none");
    private static final Set<String> ENGINE_SOCKETS = Set.of("/var/run/docker.sock", "/run/docker.sock");
    private static final String LOGS = "Logs stay on the copy.";
    private static final String HOST_NETWORK = "Services are not attached to their hosts' networks.";

    /** Returns the spec for the copy. {@code isLab} says whether the resource's real host is a lab host too. */
    Entries adapt(Entries spec, boolean isLab) {
        return switch (address.kind()) {
            case "engine" -> engine(spec, isLab);
            case "swarm" -> withLocalLogs(spec);
            case "network" -> network(spec);
            case "service" -> withoutResourceNeeds(withoutOutsideMounts(withoutHostNetwork(withLocalLogs(spec))));
            case ImageType.KIND ->
                differences.remove(
                        address,
                        spec,
                        "Images are built by the local engine, for its platform.",
                        ImageSchema.BUILD_HOST,
                        ImageSchema.PLATFORM);
            default -> spec;
        };
    }

    private Entries engine(Entries real, boolean isLab) {
        Entries spec = real;
        if (!LOCAL_LOG_DRIVERS.contains(Values.textOf(spec, "log_driver").orElse("local"))) {
            spec = differences.remove(address, spec, LOGS, "log_driver", "log_opts");
        }
        if (spec.get("tls") instanceof Entries tls) {
            spec = spec.with(
                    "tls", differences.remove(address, tls, "Engines listen on the copy's own addresses.", "listen"));
        }
        spec = differences.remove(
                address, spec, "Engines use no proxy and no environment variables.", "proxy", "environment");
        String source = Values.textOf(spec, "source").orElse("distribution");
        if (source.equals("script") || (!isLab && !source.equals("docker") && !source.equals("archive"))) {
            spec = differences.remove(
                    address,
                    spec,
                    "Engines are Debian's, whatever their configured source and version.",
                    "source",
                    "version",
                    "script",
                    "bundle");
        }
        return isLab
                ? spec
                : differences.remove(
                        address,
                        spec,
                        "Engines have the default storage and users.",
                        "storage_driver",
                        "storage_opts",
                        "data_root",
                        "users",
                        "rootless");
    }

    private Entries withLocalLogs(Entries spec) {
        return LOCAL_LOG_DRIVERS.contains(
                        Values.textOf(Values.entriesOf(spec, "log"), "driver").orElse("local"))
                ? spec
                : differences.remove(address, spec, LOGS, "log");
    }

    /** A macvlan or ipvlan network would bypass the host's packet filter. */
    private Entries network(Entries spec) {
        boolean isOverlay = Values.textOf(spec, "driver").orElse("overlay").equals("overlay")
                && spec.get("config_from") instanceof Value.Nothing;
        Entries overlay = isOverlay
                ? spec
                : differences
                        .remove(
                                address,
                                spec,
                                "Every network is an overlay network.",
                                "driver",
                                "config_from",
                                "options",
                                "ipam_driver",
                                "ipam_options")
                        .with("driver", Values.text("overlay"));
        if (Values.boolOf(overlay, "encrypted").orElse(false)) {
            differences.add(
                    address, "Overlay traffic is not encrypted, because that depends on this machine's kernel.");
            return overlay.with("encrypted", Values.bool(false));
        }
        return overlay;
    }

    private Entries withoutHostNetwork(Entries spec) {
        Entries plain = removeItems(spec, "networks", HOST_NETWORK, LabAdapter::isPredefined);
        return removeItems(
                plain,
                "network",
                HOST_NETWORK,
                item -> item instanceof Entries block && isPredefined(block.get("source")));
    }

    private static boolean isPredefined(Value reference) {
        return reference instanceof Value.Text(String text)
                && CopyAdapter.isPredefinedNetwork(ObjectNames.resolveReference("network", text));
    }

    private Entries withoutOutsideMounts(Entries real) {
        Entries spec = removeItems(
                real,
                "mount",
                "Bind mounts and cluster volumes are left out.",
                item -> item instanceof Entries mount
                        && !Set.of("volume", "tmpfs")
                                .contains(Values.textOf(mount, "type").orElse("volume"))
                        && !ENGINE_SOCKETS.contains(
                                Values.textOf(mount, "source").orElse("")));
        List<Value> mounts = new ArrayList<>(Values.itemsOf(spec, "mount"));
        mounts.replaceAll(item -> item instanceof Entries mount ? withEmptyVolume(mount) : item);
        return mounts.isEmpty() ? spec : spec.with("mount", new Value.Items(mounts));
    }

    private Entries withEmptyVolume(Entries mount) {
        if (Values.textOf(mount, "type").orElse("volume").equals("volume")) {
            differences.add(address, "Volumes start empty.");
        }
        return removeWithin(
                mount,
                "volume",
                "Volumes are local, without their drivers and options.",
                "driver",
                "options",
                "subpath");
    }

    private Entries withoutResourceNeeds(Entries real) {
        String sizes = "Resource reservations and CPU limits are left out.";
        String placement = "Placement by platform or node ID is left out.";
        Entries spec = differences.remove(address, real, placement, "platforms");
        spec = removeItems(
                spec,
                "constraints",
                placement,
                item -> item instanceof Value.Text(String text)
                        && text.strip().matches("(?i)node\\.(platform\\.arch|id)\\b.*"));
        if (spec.get("resources") instanceof Entries resources) {
            spec = spec.with(
                    "resources",
                    removeWithin(
                            differences.remove(address, resources, sizes, "reservations"), "limits", sizes, "cpus"));
        }
        return spec;
    }

    private Entries removeWithin(Entries spec, String block, String text, String... keys) {
        return spec.get(block) instanceof Entries inner
                ? spec.with(block, differences.remove(address, inner, text, keys))
                : spec;
    }

    private Entries removeItems(Entries spec, String key, String text, Predicate<Value> isRemoved) {
        List<Value> items = new ArrayList<>(Values.itemsOf(spec, key));
        if (!items.removeIf(isRemoved)) {
            return spec;
        }
        differences.add(address, text);
        return spec.with(key, new Value.Items(items));
    }
}
