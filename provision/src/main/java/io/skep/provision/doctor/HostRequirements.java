package io.skep.provision.doctor;

import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Derives what a topology requires of its hosts. Has no side effects.
 *
 * @param resources the topology's desired resources
 */
public record HostRequirements(SortedMap<Address, Resource> resources) {

    private static final int DEFAULT_DATA_PATH_PORT = 4789;
    private static final long DEFAULT_MTU = 1500;
    private static final int MANAGEMENT_PORT = 2377;

    /** Returns the ports that must be open between nodes. */
    public List<SwarmPort> ports() {
        int dataPathPort = swarmSpec()
                .flatMap(spec -> Values.longOf(spec, "data_path_port"))
                .orElse((long) DEFAULT_DATA_PATH_PORT)
                .intValue();
        return List.of(
                new SwarmPort("tcp", MANAGEMENT_PORT, true),
                new SwarmPort("tcp", 7946, false),
                new SwarmPort("udp", 7946, false),
                new SwarmPort("udp", dataPathPort, false));
    }

    /**
     * Returns the ports that can be probed reliably. A port is omitted if some node serves it on an address other than
     * its advertised one.
     */
    List<SwarmPort> probeablePorts() {
        boolean hasListenAddress = isSetOnAnyNode("listen_addr");
        boolean hasDataPathAddress = isSetOnAnyNode("data_path_addr");
        return ports().stream()
                .filter(port ->
                        !(hasListenAddress && port.managersOnly()) && !(hasDataPathAddress && isDataPathPort(port)))
                .toList();
    }

    private static boolean isDataPathPort(SwarmPort port) {
        return port.protocol().equals("udp") && port.number() != 7946;
    }

    private boolean isSetOnAnyNode(String key) {
        return resources.values().stream()
                .anyMatch(resource -> resource.address().is(Kinds.NODE)
                        && Values.textOf(resource.spec(), key).isPresent());
    }

    /**
     * Returns a warning if an overlay network, including the default ingress network, has a larger MTU than a node's
     * interface. The engine subtracts the VXLAN overhead from a network's MTU itself.
     */
    public Optional<Finding> checkOverlayMtu(SortedMap<String, HostInspection> nodes) {
        Optional<Map.Entry<String, HostInspection>> smallest = nodes.entrySet().stream()
                .filter(node -> node.getValue().mtu() > 0)
                .min(Comparator.comparingInt(node -> node.getValue().mtu()));
        if (smallest.isEmpty()) {
            return Optional.empty();
        }
        int mtu = smallest.get().getValue().mtu();
        List<Resource> overlays = resources.values().stream()
                .filter(resource -> resource.address().is(Kinds.NETWORK))
                .filter(network -> Values.textOf(network.spec(), "driver")
                        .orElse("overlay")
                        .equals("overlay"))
                .toList();
        List<String> tooLarge = new ArrayList<>();
        overlays.stream()
                .filter(network -> Values.longOf(network.spec(), "mtu").orElse(DEFAULT_MTU) > mtu)
                .forEach(network -> tooLarge.add(network.address().toString()));
        boolean defaultIngress = DEFAULT_MTU > mtu
                && overlays.stream()
                        .noneMatch(network ->
                                Values.boolOf(network.spec(), "ingress").orElse(false));
        if (defaultIngress) {
            tooLarge.add("the default ingress network");
        }
        return tooLarge.isEmpty()
                ? Optional.empty()
                : Optional.of(new Finding(
                        false,
                        "mtu",
                        smallest.get().getKey(),
                        "the host's MTU of " + mtu + " is too small for " + String.join(", ", tooLarge),
                        "Large packets between nodes may be dropped. Set mtu = " + mtu + " on each overlay network"
                                + (defaultIngress ? ", and add a network with ingress = true and that mtu" : "")));
    }

    /** Returns the host checks for the topology's address pools and overlay subnets. */
    public HostChecks checks() {
        List<String> pools = swarmSpec()
                .map(spec -> Values.textsOf(spec, "default_addr_pool"))
                .orElse(List.of());
        List<String> subnets = new ArrayList<>();
        resources.forEach((address, resource) -> {
            boolean overlay = Values.textOf(resource.spec(), "driver")
                    .filter(driver -> !driver.equals("overlay"))
                    .isEmpty();
            if (address.is(Kinds.NETWORK) && overlay) {
                Values.textOf(resource.spec(), "subnet").ifPresent(subnets::add);
            }
        });
        return HostChecks.of(pools, subnets);
    }

    /**
     * Returns whether a host is, or will be, a manager. Also returns true for a host that the topology does not put in
     * the swarm.
     */
    public boolean isManager(Address host) {
        return spec(host.node())
                .flatMap(node -> Values.textOf(node, "role"))
                .filter("worker"::equals)
                .isEmpty();
    }

    /** Returns the configured data root of a host's engine, or an empty string if it is not set. */
    public String dataRoot(Address host) {
        return spec(host.engine())
                .flatMap(engine -> Values.textOf(engine, "data_root"))
                .orElse("");
    }

    /** Returns the desired configuration of a resource, or empty if the topology does not declare it. */
    Optional<Entries> spec(Address address) {
        return Optional.ofNullable(resources.get(address)).map(Resource::spec);
    }

    private Optional<Entries> swarmSpec() {
        return spec(Address.of(Kinds.SWARM, "cluster"));
    }
}
