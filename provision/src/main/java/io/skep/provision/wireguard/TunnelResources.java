package io.skep.provision.wireguard;

import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Resource;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Outline;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.resource.OnHostType;
import io.skep.provision.setting.HostSettings;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Completes the per-host resources of {@code wireguard} blocks, so that none has a value of another host. */
public final class TunnelResources {

    private TunnelResources() {}

    /** Returns the spec of one host: the block's, with only that host's address and endpoint. */
    private static Entries specFor(Entries block, Address host, String name) {
        Value endpoint = Values.entriesOf(block, WireGuardBlock.ENDPOINTS).get(name);
        Value hostAddress = Value.Later.of(new Value.Origin(host.toString(), "address"), Outline.like(Values.text("")));
        return block.with(WireGuardBlock.ADDRESSES, Value.NOTHING)
                .with(WireGuardBlock.ENDPOINTS, Value.NOTHING)
                .with(
                        "address",
                        Values.entriesOf(block, WireGuardBlock.ADDRESSES).get(name))
                .with("endpoint", endpoint instanceof Value.Nothing ? hostAddress : endpoint)
                .with(WireGuardType.STATUS, Values.text(WireGuardType.ACTIVE));
    }

    /** Returns the topology with the tunnels' specs, once each block has one resource for each of its hosts. */
    public static Topology complete(Topology topology, Diagnostics diagnostics) {
        Map<Address, List<Resource>> meshes = Address.ofKind(topology.resources(), Kinds.WIREGUARD).values().stream()
                .collect(Collectors.groupingBy(
                        tunnel -> HostSettings.blockInstanceOf(tunnel.address()), TreeMap::new, Collectors.toList()));
        if (meshes.isEmpty()) {
            return topology;
        }
        SortedMap<Address, Resource> resources = new TreeMap<>(topology.resources());
        meshes.forEach((mesh, tunnels) -> {
            if (topology.evaluation().unresolved().isEmpty()) {
                checkHostNames(mesh, tunnels, diagnostics);
            }
            tunnels.forEach(tunnel -> resources.put(tunnel.address(), withoutOtherHosts(tunnel)));
        });
        return topology.with(resources);
    }

    private static void checkHostNames(Address mesh, List<Resource> tunnels, Diagnostics diagnostics) {
        List<String> names = tunnels.stream().map(TunnelResources::hostName).toList();
        for (String field : List.of(WireGuardBlock.ADDRESSES, WireGuardBlock.ENDPOINTS)) {
            for (String name :
                    Values.entriesOf(tunnels.getFirst().spec(), field).entries().keySet()) {
                if (!names.contains(name)) {
                    diagnostics.add(Diagnostic.error(
                                    "Invalid wireguard",
                                    mesh + " has \"" + name + "\" in \"" + field
                                            + "\", but connects no host of that name.")
                            .suggesting(name, names));
                }
            }
        }
    }

    /** A tunnel that waited for the endpoints of all hosts would keep them from being replaced one at a time. */
    private static Resource withoutOtherHosts(Resource tunnel) {
        Address host = OnHostType.hostOf(tunnel.address(), tunnel.spec());
        Entries spec = specFor(tunnel.spec(), host, hostName(tunnel));
        TreeSet<Address> dependencies = new TreeSet<>(tunnel.dependencies());
        Address.originsOf(tunnel.spec()).forEach(dependencies::remove);
        Address.originsOf(spec)
                .filter(Set.copyOf(tunnel.dependencies())::contains)
                .forEach(dependencies::add);
        dependencies.add(host);
        return tunnel.withSpec(spec).withDependencies(dependencies);
    }

    private static String hostName(Resource tunnel) {
        String key = tunnel.address().unquotedKey().orElseThrow();
        return key.substring(key.lastIndexOf('/') + 1);
    }
}
