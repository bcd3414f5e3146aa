package io.skep.cli.rehearsal;

import io.skep.plans.core.model.Resource;
import io.skep.plans.hook.HookType;
import io.skep.plans.hook.Hooks;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.build.ImageType;
import io.skep.swarm.build.NodeImagesType;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.service.placement.Constraint;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.spec.NetworkMapper;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns the real cluster's resources into those of the copy. The same resource always gives the same result. */
final class CopyAdapter {
    /** The kinds that are known to act only on the copy. Any other kind is left out. */
    private static final Set<String> KINDS = Set.of(
            "host",
            "engine",
            "node",
            "swarm",
            "tls",
            "client",
            "network",
            "secret",
            "config",
            "service",
            ImageType.KIND,
            HookType.KIND);
    /** The kinds that run containers or storage plug-ins which lab hosts could not keep away from real systems. */
    private static final Set<String> SIMULATED_KINDS = Set.of("volume", "config_network", "legacy_swarm");

    /** The constraint keys that identify a node, each with the output that has the real node's value. */
    private static final Map<String, String> NODE_IDENTITIES =
            Map.of("node.id", "node_id", "node.ip", "address", "node.hostname", "hostname");

    private static final Set<String> PREDEFINED_NETWORKS = Set.of("host", "bridge", "none");

    private final PendingChange change;
    private final boolean simulated;
    private final CopyDifferences differences;
    private final PlaceholderSecrets secrets;

    CopyAdapter(PendingChange change, boolean simulated, CopyDifferences differences) {
        this.change = change;
        this.simulated = simulated;
        this.differences = differences;
        this.secrets = new PlaceholderSecrets(change, differences);
    }

    SortedMap<Address, Resource> adapt(SortedMap<Address, Resource> real) {
        SortedMap<Address, Resource> copy = new TreeMap<>(real);
        copy.keySet().removeIf(this::isLeftOut);
        Set<Address> kept = Set.copyOf(copy.keySet());
        copy.replaceAll((_, resource) -> adapt(secrets.replaceIn(resource), kept));
        List.copyOf(copy.values()).forEach(resource -> addStandIns(resource, copy));
        copy.replaceAll((address, resource) -> new Resource(
                address,
                resource.spec(),
                resource.dependencies().stream()
                        .filter(dependency -> copy.containsKey(dependency))
                        .collect(Collectors.toCollection(TreeSet::new)),
                resource.location()));
        return copy;
    }

    static boolean isPredefinedNetwork(Address address) {
        return address.is(Kinds.NETWORK) && PREDEFINED_NETWORKS.contains(ObjectNames.dockerName(address));
    }

    private boolean isLeftOut(Address address) {
        String kind = address.kind();
        if (KINDS.contains(kind) || (simulated && SIMULATED_KINDS.contains(kind))) {
            return isPredefinedNetwork(address);
        }
        switch (kind) {
            case NodeImagesType.KIND, "expiry" -> {}
            case "archive" ->
                differences.add(address, "Image archives are not built. Existing files are used as they are.");
            case "firewall", "firewall_member" ->
                differences.add(address, "Firewalls are left out, because their addresses do not apply to the copy.");
            default -> differences.add(address, "The copy has no " + kind + " resources.");
        }
        return true;
    }

    private Resource adapt(Resource resource, Set<Address> kept) {
        Address address = resource.address();
        Entries spec = (Entries) withoutReferencesOutside(resource.spec(), kept);
        Entries adapted = switch (address.kind()) {
            case "host" -> host(address, spec);
            case "node" ->
                differences.remove(
                        address,
                        spec,
                        "Nodes use the copy's own addresses.",
                        "advertise_addr",
                        "listen_addr",
                        "data_path_addr");
            case "swarm", "tls" ->
                differences.remove(address, spec, "The copy has a CA of its own.", "ca", "external_ca");
            case "service" -> service(address, spec);
            case HookType.KIND -> {
                differences.add(address, "Hooks do not run.");
                yield Hooks.disable(spec);
            }
            default -> spec;
        };
        return resource.withSpec(
                simulated
                        ? adapted
                        : new LabAdapter(address, differences).adapt(adapted, change.hasDriver(address.host(), "lab")));
    }

    /** Points constraints that name a real node at its copy, and records the placement that the copy cannot try. */
    private Entries service(Address address, Entries real) {
        Placement placement = Placement.of(real);
        Entries reservations = Values.entriesOf(Values.entriesOf(real, "resources"), "reservations");
        boolean needsHardware = placement.claim().reserves()
                || !placement.platforms().isEmpty()
                || placement.constraints().stream()
                        .anyMatch(constraint -> constraint.key().equalsIgnoreCase("node.platform.arch"));
        if (simulated
                && ((needsHardware && !change.isSimulated())
                        || !Values.entriesOf(reservations, "generic").entries().isEmpty())) {
            differences.add(address, "Placement by architecture or by reserved resources is not tried.");
        }
        if (!(real.get("constraints") instanceof Value.Items(List<Value> constraints))) {
            return real;
        }
        return real.with(
                "constraints",
                new Value.Items(constraints.stream()
                        .flatMap(value -> value instanceof Value.Text(String text)
                                ? Constraint.parse(text)
                                        .map(constraint -> forCopy(address, constraint, value))
                                        .orElse(Stream.of(value))
                                : Stream.of(value))
                        .toList()));
    }

    private Stream<Value> forCopy(Address service, Constraint constraint, Value original) {
        String key = constraint.key().toLowerCase(Locale.ROOT);
        String output = NODE_IDENTITIES.get(key);
        if (output == null) {
            return Stream.of(original);
        }
        Optional<String> host = change.state().resources().values().stream()
                .filter(stored -> stored.address().is(Kinds.NODE))
                .filter(node -> Values.textOf(node.outputs(), output)
                        .filter(constraint.expected()::equalsIgnoreCase)
                        .isPresent())
                .flatMap(node -> change.state().resource(node.address().host()).stream())
                .flatMap(stored -> Values.textOf(stored.spec(), "name").stream())
                .findFirst();
        if (host.isEmpty() && key.equals("node.ip")) {
            differences.add(service, "Placement by address range is left out.");
            return Stream.empty();
        }
        return Stream.of(host.filter(name -> !name.equalsIgnoreCase(constraint.expected()))
                .<Value>map(
                        name -> Values.text(new Constraint("node.hostname", constraint.mustEqual(), name).toString()))
                .orElse(original));
    }

    /** A reference to a resource that the copy does not have, such as an image that is not rebuilt, keeps its real value. */
    private Value withoutReferencesOutside(Value value, Set<Address> kept) {
        return switch (value) {
            case Value.Later later
            when later.origins().stream().anyMatch(origin -> !kept.contains(Address.parse(origin.resource()))) ->
                change.resolve(later);
            case Entries entries -> {
                SortedMap<String, Value> result = new TreeMap<>(entries.entries());
                result.replaceAll((_, inner) -> withoutReferencesOutside(inner, kept));
                yield new Entries(result);
            }
            case Value.Items(List<Value> items) ->
                new Value.Items(items.stream()
                        .map(item -> withoutReferencesOutside(item, kept))
                        .toList());
            default -> value;
        };
    }

    private Entries host(Address address, Entries real) {
        String driver = simulated ? "simulated" : "lab";
        SortedMap<String, Value> settings = new TreeMap<>();
        if (Values.textOf(real, "driver").filter(driver::equals).isPresent()) {
            settings.putAll(Values.entriesOf(real, "settings").entries());
            if (settings.keySet().removeAll(Set.of("publish_ports", "subnet", "address"))) {
                differences.add(address, "Hosts have other addresses, and publish no ports on this machine.");
            }
        } else {
            // Docker publishes no engine older than 28 for Debian 13.
            boolean older = change.hasEngineFrom(address, "docker");
            if (!simulated) {
                settings.put("system", Values.text(older ? "debian:bookworm" : "debian:trixie"));
            }
            differences.add(
                    address,
                    (simulated
                                    ? "Hosts are simulated"
                                    : "Hosts are Debian " + (older ? 12 : 13) + " containers on this machine")
                            + ", without the real operating system, size, network or cloud resources.");
        }
        return Entries.NONE
                .with("driver", Values.text(driver))
                .with("name", real.get("name"))
                .with("settings", new Entries(settings))
                .with("access", Entries.NONE)
                .with("ready", Values.bool(true));
    }

    /** Creates the networks, secrets and configs that a service uses but that were created outside the topology. */
    private void addStandIns(Resource service, SortedMap<Address, Resource> copy) {
        if (!service.address().is(Kinds.SERVICE)) {
            return;
        }
        List<Address> used = new ArrayList<>(NetworkMapper.dependencies(service.spec()));
        for (String kind : List.of("secret", "config")) {
            for (Value item : Values.itemsOf(service.spec(), kind)) {
                if (item instanceof Entries block) {
                    Values.textOf(block, "source")
                            .ifPresent(source -> used.add(ObjectNames.resolveReference(kind, source)));
                }
            }
        }
        used.removeIf(CopyAdapter::isPredefinedNetwork);
        for (Address address : used) {
            if (!copy.containsKey(address) && isExternal(address)) {
                differences.add(address, "Objects that were created outside the topology are stand-ins.");
                Entries spec = address.is(Kinds.NETWORK)
                        ? Entries.NONE.with("driver", Values.text("overlay"))
                        : Entries.NONE.with("value", Values.text("placeholder"));
                copy.put(address, new Resource(address, spec, new TreeSet<>(Set.of(Cluster.ADDRESS)), ""));
            }
        }
        used.addAll(service.dependencies());
        copy.put(
                service.address(),
                new Resource(service.address(), service.spec(), new TreeSet<>(used), service.location()));
    }

    private boolean isExternal(Address address) {
        return !change.topology().resources().containsKey(address);
    }
}
