package io.skep.swarm.service;

import io.skep.plans.core.model.Resource;
import io.skep.plans.rehearsal.CopyContext;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.NodeOutputs;
import io.skep.swarm.network.NetworkType;
import io.skep.swarm.secret.ContentKind;
import io.skep.swarm.service.placement.Constraint;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.service.spec.ServiceSpec.Mount;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Adapts a service for a rehearsal, which tries a change on a copy of the cluster. Constraints that name a real node
 * are rewritten to name its copy. If the copy runs on lab hosts, the service also loses the settings that those hosts
 * cannot honor, and the settings that would let its tasks reach a real system, such as an NFS server.
 */
record ServiceCopy(CopyContext copy) {

    /** The constraint keys that identify a node, each with the output that has the real node's value. */
    private static final Map<String, Function<NodeOutputs, Optional<String>>> NODE_IDENTITIES = Map.of(
            "node.id", NodeOutputs::nodeId, "node.ip", NodeOutputs::address, "node.hostname", NodeOutputs::hostname);

    private static final Set<String> ENGINE_SOCKETS = Set.of("/var/run/docker.sock", "/run/docker.sock");
    private static final String HOST_NETWORK = "Services are not attached to their hosts' networks.";

    Entries adapt(Entries real) {
        Entries spec = withCopiedNodes(real);
        if (copy.simulated()) {
            return spec;
        }
        spec = copy.withLocalLogs(
                spec, ServiceSpec.of(spec).log().flatMap(log -> log.driver().known()), "log");
        return withoutResourceNeeds(withoutOutsideMounts(withoutHostNetwork(spec)));
    }

    /**
     * Returns a placeholder for each network, secret and config that the service uses. The copy creates a placeholder
     * if the topology does not declare that object.
     */
    static List<Resource> standIns(Entries spec) {
        ServiceSpec service = ServiceSpec.of(spec);
        List<Address> used = new ArrayList<>(service.networks());
        used.removeIf(NetworkType::isPredefined);
        for (ContentKind kind : ContentKind.values()) {
            service.files(kind).stream()
                    .flatMap(file -> file.source().known().stream())
                    .forEach(source -> used.add(Address.parseReference(kind.keyword(), source)));
        }
        return used.stream()
                .map(address -> new Resource(
                        address,
                        address.is(Kinds.NETWORK)
                                ? Entries.NONE.with("driver", Values.text("overlay"))
                                : Entries.NONE.with("value", Values.text("placeholder")),
                        new TreeSet<>(Set.of(Cluster.ADDRESS)),
                        ""))
                .toList();
    }

    /**
     * Rewrites constraints that name a real node to name its copy. Also adds a note to the rehearsal's report if
     * simulated hosts cannot test the service's placement.
     */
    private Entries withCopiedNodes(Entries real) {
        ServiceSpec service = ServiceSpec.of(real);
        Placement placement = Placement.of(service);
        boolean needsHardware = placement.claim().reserves()
                || !placement.platforms().isEmpty()
                || placement.constraints().stream()
                        .anyMatch(constraint -> constraint.key().equalsIgnoreCase("node.platform.arch"));
        if (copy.simulated()
                && ((needsHardware && !copy.isRealClusterSimulated())
                        || !service.resources()
                                .reservations()
                                .generic()
                                .known()
                                .entries()
                                .isEmpty())) {
            copy.note("Placement by architecture or by reserved resources is not tried.");
        }
        if (!(service.rawConstraints() instanceof Value.Items(List<Value> constraints))) {
            return real;
        }
        return real.with(
                "constraints",
                new Value.Items(constraints.stream()
                        .flatMap(value -> value instanceof Value.Text(String text)
                                ? Constraint.parse(text)
                                        .map(constraint -> forCopy(constraint, value))
                                        .orElse(Stream.of(value))
                                : Stream.of(value))
                        .toList()));
    }

    /**
     * Returns what replaces a constraint in the copy. A constraint on a real node's ID, IP address or hostname becomes
     * a constraint on the name of that node's host. A {@code node.ip} constraint that names no single node is dropped.
     * Any other constraint is kept.
     */
    private Stream<Value> forCopy(Constraint constraint, Value original) {
        String key = constraint.key().toLowerCase(Locale.ROOT);
        Function<NodeOutputs, Optional<String>> output = NODE_IDENTITIES.get(key);
        if (output == null) {
            return Stream.of(original);
        }
        Optional<String> host = Address.ofKind(copy.state().resources(), Kinds.NODE).values().stream()
                .filter(node -> output.apply(NodeOutputs.of(node.outputs()))
                        .filter(constraint.expected()::equalsIgnoreCase)
                        .isPresent())
                .flatMap(node -> copy.state().resource(node.address().host()).stream())
                .flatMap(stored -> HostOutputs.of(stored.spec()).name().stream())
                .findFirst();
        if (host.isEmpty() && key.equals("node.ip")) {
            copy.note("Placement by address range is left out.");
            return Stream.empty();
        }
        return Stream.of(host.filter(name -> !name.equalsIgnoreCase(constraint.expected()))
                .<Value>map(
                        name -> Values.text(new Constraint("node.hostname", constraint.mustEqual(), name).toString()))
                .orElse(original));
    }

    private Entries withoutHostNetwork(Entries spec) {
        Entries plain = removeItems(spec, "networks", HOST_NETWORK, ServiceCopy::isPredefined);
        return removeItems(
                plain,
                "network",
                HOST_NETWORK,
                item -> item instanceof Entries block && isPredefined(block.get("source")));
    }

    private static boolean isPredefined(Value reference) {
        return reference instanceof Value.Text(String text)
                && NetworkType.isPredefined(Address.parseReference(Kinds.NETWORK, text));
    }

    private Entries withoutOutsideMounts(Entries real) {
        Entries spec = removeItems(
                real,
                "mount",
                "Bind mounts and cluster volumes are left out.",
                item -> item instanceof Entries mount && reachesOutside(Mount.of(mount)));
        List<Value> mounts = new ArrayList<>(Values.itemsOf(spec, "mount"));
        mounts.replaceAll(item -> item instanceof Entries mount ? withEmptyVolume(mount) : item);
        return mounts.isEmpty() ? spec : spec.with("mount", new Value.Items(mounts));
    }

    private static boolean reachesOutside(Mount mount) {
        return !Set.of("volume", "tmpfs").contains(mount.type())
                && !ENGINE_SOCKETS.contains(mount.source().known().orElse(""));
    }

    private Entries withEmptyVolume(Entries mount) {
        if (Mount.of(mount).type().equals("volume")) {
            copy.note("Volumes start empty.");
        }
        return copy.removeWithin(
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
        Entries spec = copy.remove(real, placement, "platforms");
        spec = removeItems(
                spec,
                "constraints",
                placement,
                item -> item instanceof Value.Text(String text)
                        && text.strip().matches("(?i)node\\.(platform\\.arch|id)\\b.*"));
        if (spec.get("resources") instanceof Entries resources) {
            spec = spec.with(
                    "resources",
                    copy.removeWithin(copy.remove(resources, sizes, "reservations"), "limits", sizes, "cpus"));
        }
        return spec;
    }

    /** Removes the matching items from a list field. If there were any, adds {@code text} to the rehearsal's report. */
    private Entries removeItems(Entries spec, String key, String text, Predicate<Value> isRemoved) {
        List<Value> items = new ArrayList<>(Values.itemsOf(spec, key));
        if (!items.removeIf(isRemoved)) {
            return spec;
        }
        copy.note(text);
        return spec.with(key, new Value.Items(items));
    }
}
