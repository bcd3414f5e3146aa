package io.skep.provision.wireguard;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.survey.PlannedImplication;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.facts.TopologyFacts;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Gives each node a tunnel for the swarm's overlay traffic, as a {@code wireguard} resource that no block declares.
 *
 * <p>Unless {@code encrypt_data_path} decides, the tunnels come with the first new node or overlay of a swarm that has a public
 * address, and then stay. So a running swarm gets none with an unrelated change.
 */
public final class DataPathTunnels implements PlannedImplication {

    static final String DEVICE = "skep-swarm";

    /** The managers' port number, whose UDP side is unused. An owner's WireGuard often has 51820. */
    private static final int PORT = 2377;

    private static final int MTU = 1380;
    private static final Address SWARM = Address.of(Kinds.SWARM, "cluster");
    private static final String DATA_PATH_PORT = "data_path_port";

    /** Returns the tunnels among some resources. */
    public static <T> Stream<T> among(SortedMap<Address, T> resources) {
        return Address.ofKind(resources, Kinds.WIREGUARD).entrySet().stream()
                .filter(tunnel -> isOne(tunnel.getKey()))
                .map(Map.Entry::getValue);
    }

    static boolean isOne(Address tunnel) {
        return tunnel.block().equals(Address.of(Kinds.WIREGUARD, DEVICE));
    }

    @Override
    public Topology assume(Topology topology, SortedMap<Address, ResourceState> state) {
        SortedMap<Address, Resource> resources = topology.resources();
        boolean hasNewPublicNode = isLeftToSkep(resources)
                && nodes(resources).stream()
                        .filter(node -> !state.containsKey(node.address()))
                        .anyMatch(node -> Optional.ofNullable(
                                        resources.get(node.address().host()))
                                .filter(host -> DataPathAddress.of(node.address(), node.spec())
                                        .isDeclaredPublic(host.spec()))
                                .isPresent());
        return hasNewPublicNode || areWanted(resources, state) ? withTunnels(topology, storedPort(state)) : topology;
    }

    @Override
    public Topology addTo(Topology topology, SortedMap<Address, ResourceState> state, Draft draft)
            throws InterruptedException {
        if (!areWanted(topology.resources(), state) && !areNewlyNeeded(topology.resources(), state, draft)) {
            return topology;
        }
        // An imported swarm may have a port that the topology does not state.
        return withTunnels(
                topology,
                draft.reads().observed(SWARM) instanceof Observed.Present running
                        ? running.values().get(DATA_PATH_PORT)
                        : storedPort(state));
    }

    private static boolean areWanted(SortedMap<Address, Resource> resources, SortedMap<Address, ResourceState> state) {
        boolean exist = among(state).findAny().isPresent();
        return setting(resources).orElse(exist) && (exist || nodes(resources).size() > 1);
    }

    private static Value storedPort(SortedMap<Address, ResourceState> state) {
        return among(state)
                .findFirst()
                .map(tunnel -> tunnel.spec().get(DATA_PATH_PORT))
                .orElse(Value.NOTHING);
    }

    private static boolean areNewlyNeeded(
            SortedMap<Address, Resource> resources, SortedMap<Address, ResourceState> state, Draft draft)
            throws InterruptedException {
        if (!isLeftToSkep(resources)) {
            return false;
        }
        ReadContext reads = draft.reads();
        if (resources.values().stream().anyMatch(resource -> addsTraffic(resource, state, reads))) {
            for (Resource node : nodes(resources)) {
                DataPathAddress address = DataPathAddress.of(node.address(), planned(node, draft));
                Resource host = resources.get(address.host());
                if (host != null && address.isPublic(reads, planned(host, draft))) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns a spec with the outputs of other resources that the plan knows. */
    private static Entries planned(Resource resource, Draft draft) {
        return OpaqueValues.containsUnknown(resource.spec())
                ? draft.changes().spec(resource.address()).orElse(resource.spec())
                : resource.spec();
    }

    /** Returns whether the swarm has several nodes, and does not say whether their traffic is encrypted. */
    static boolean isLeftToSkep(SortedMap<Address, Resource> resources) {
        return setting(resources).isEmpty() && nodes(resources).size() > 1;
    }

    /** Returns the value of {@code encrypt_data_path}. */
    public static Optional<Boolean> setting(SortedMap<Address, Resource> resources) {
        return TopologyFacts.Swarm.in(resources).encryptDataPath().known();
    }

    /** What is imported carries traffic already, and what is created again is a repair. */
    private static boolean addsTraffic(Resource resource, SortedMap<Address, ResourceState> state, ReadContext reads) {
        Address address = resource.address();
        ResourceState stored = state.get(address);
        boolean isNew = false;
        if (address.is(Kinds.NODE)) {
            isNew = stored == null || !hasJoined(stored.outputs());
        } else if (address.is(Kinds.NETWORK) && stored == null) {
            TopologyFacts.Network network = TopologyFacts.Network.of(resource.spec());
            isNew = network.isOverlay() && !network.encrypted().is(true);
        }
        return isNew && !(reads.observed(address) instanceof Observed.Present);
    }

    static boolean hasJoined(Entries nodeOutputs) {
        return TopologyFacts.SwarmNode.of(nodeOutputs).address().isPresent();
    }

    private static Collection<Resource> nodes(SortedMap<Address, Resource> resources) {
        return Address.ofKind(resources, Kinds.NODE).values();
    }

    private static Topology withTunnels(Topology topology, Value runningPort) {
        SortedMap<Address, Resource> resources = new TreeMap<>(topology.resources());
        Value dataPathPort = Stream.concat(
                        Stream.ofNullable(resources.get(SWARM))
                                .map(swarm -> swarm.spec().get(DATA_PATH_PORT)),
                        Stream.of(runningPort))
                .filter(port -> !(port instanceof Value.Nothing) && !port.equals(Values.number(0)))
                .findFirst()
                .orElse(Values.number(4789));
        for (Resource node : nodes(topology.resources())) {
            Address host = node.address().host();
            Entries spec = Entries.NONE
                    .with(Kinds.HOST, Values.text(host.toString()))
                    .with("interface", Values.text(DEVICE))
                    .with("port", Values.number(PORT))
                    .with("mtu", Values.number(MTU))
                    .with(DATA_PATH_PORT, dataPathPort)
                    .with("data_path_addr", DataPathAddress.chosenIn(node.spec()))
                    .with(WireGuardType.STATUS, Values.text(WireGuardType.ACTIVE));
            String name = Values.textOf(
                            topology.resources().getOrDefault(host, node).spec(), "name")
                    .orElse(host.label());
            Address address = Address.of(Kinds.WIREGUARD, DEVICE).instance(name);
            resources.put(
                    address,
                    new Resource(address, spec, new TreeSet<>(Set.of(host)), node.location())
                            .dependingOnOriginsOf(spec));
            resources.put(node.address(), node.dependingOn(address));
        }
        return topology.with(resources);
    }
}
