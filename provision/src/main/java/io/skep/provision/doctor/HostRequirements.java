package io.skep.provision.doctor;

import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.facts.TopologyFacts;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Derives what a topology requires of its hosts. Has no side effects.
 *
 * @param resources the topology's desired resources
 */
public record HostRequirements(SortedMap<Address, Resource> resources) {

    private static final int MANAGEMENT_PORT = 2377;

    /** Returns the ports that must be open between nodes. */
    public List<SwarmPort> ports() {
        int dataPathPort = TopologyFacts.Swarm.in(resources).dataPathPort();
        return List.of(
                new SwarmPort("tcp", MANAGEMENT_PORT, /* managersOnly= */ true),
                new SwarmPort("tcp", 7946, /* managersOnly= */ false),
                new SwarmPort("udp", 7946, /* managersOnly= */ false),
                new SwarmPort("udp", dataPathPort, /* managersOnly= */ false));
    }

    /**
     * Returns the ports that can be probed reliably. A port is omitted if some node serves it on an address other than
     * its advertised one.
     */
    List<SwarmPort> probeablePorts() {
        List<TopologyFacts.SwarmNode> nodes = resources.keySet().stream()
                .filter(address -> address.is(Kinds.NODE))
                .map(this::node)
                .toList();
        boolean hasListenAddress =
                nodes.stream().anyMatch(node -> node.listenAddr().known().isPresent());
        boolean hasDataPathAddress =
                nodes.stream().anyMatch(node -> node.dataPathAddr().known().isPresent());
        return ports().stream()
                .filter(port ->
                        !(hasListenAddress && port.managersOnly()) && !(hasDataPathAddress && isDataPathPort(port)))
                .toList();
    }

    private static boolean isDataPathPort(SwarmPort port) {
        return port.protocol().equals("udp") && port.number() != 7946;
    }

    /** Returns the host checks for the topology's address pools and overlay subnets. */
    public HostChecks checks() {
        return HostChecks.of(
                TopologyFacts.Swarm.in(resources).defaultAddrPool().known(),
                overlays().values().stream()
                        .flatMap(network -> network.subnet().known().stream())
                        .toList());
    }

    /**
     * Returns whether a host is, or will be, a manager. Also returns true for a host that the topology does not put in
     * the swarm.
     */
    public boolean isManager(Address host) {
        return !node(host).isWorker();
    }

    /** Returns the configured data root of a host's engine, or an empty string if it is not set. */
    public String dataRoot(Address host) {
        return engine(host).dataRoot().known().orElse("");
    }

    /** Returns whether a service may need ip_vs. If the topology has none, they are deployed in another way, and may. */
    boolean mayNeedIpVs() {
        List<TopologyFacts.Service> services = resources.keySet().stream()
                .filter(address -> address.is(Kinds.SERVICE))
                .map(address -> TopologyFacts.Service.of(spec(address)))
                .toList();
        return services.isEmpty()
                || services.stream().anyMatch(service -> service.usesRoutingMesh() || service.mayHaveVirtualIp());
    }

    EngineSpec engine(Address host) {
        return EngineSpec.of(spec(host.engine()));
    }

    TopologyFacts.SwarmNode node(Address host) {
        return TopologyFacts.SwarmNode.of(spec(host.node()));
    }

    private SortedMap<Address, TopologyFacts.Network> overlays() {
        TreeMap<Address, TopologyFacts.Network> overlays = new TreeMap<>();
        resources.keySet().stream()
                .filter(address -> address.is(Kinds.NETWORK))
                .forEach(network -> overlays.put(network, TopologyFacts.Network.of(spec(network))));
        overlays.values().removeIf(network -> !network.isOverlay());
        return overlays;
    }

    /** Returns a resource's spec, or an empty one if the topology does not declare the resource. */
    private Entries spec(Address address) {
        return Optional.ofNullable(resources.get(address)).map(Resource::spec).orElse(Entries.NONE);
    }
}
