package io.skep.swarm.network;

import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.ObjectOutputs;
import io.skep.swarm.engineapi.document.OwnerLabels;
import io.skep.swarm.engineapi.document.SwarmObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** A network, as an engine reports it. */
public record SwarmNetwork(JsonNode json) implements SwarmObject {
    static final String ID = "network_id";

    /** Each node allocates a network with one of these drivers by itself, while it runs a task on it. */
    static final Set<String> NODE_LOCAL_DRIVERS = Set.of("bridge", "ipvlan", "macvlan");

    /** The option that names a bridge network's interface. */
    public static final String DEVICE_OPTION = "com.docker.network.bridge.name";

    private static final ApiPath ALL = ApiPath.to("/networks");

    /** Returns the swarm's networks and the engine's local ones. */
    public static List<SwarmNetwork> list(EngineReader engine) throws RemoteException, InterruptedException {
        return engine.list(ALL).stream().map(SwarmNetwork::new).toList();
    }

    /** Returns the networks that only this engine has. */
    public static List<SwarmNetwork> listLocal(EngineReader engine) throws RemoteException, InterruptedException {
        return engine.list(ALL.withFilters(Map.of("scope", List.of("local")))).stream()
                .map(SwarmNetwork::new)
                .toList();
    }

    /** Returns the swarm-scoped networks that match an Engine API filter. */
    static List<SwarmNetwork> matching(EngineReader manager, String filter, String value)
            throws RemoteException, InterruptedException {
        return manager.list(ALL.withFilters(Map.of(filter, List.of(value)))).stream()
                .map(SwarmNetwork::new)
                .filter(SwarmNetwork::isSwarmScoped)
                .toList();
    }

    /** Returns the swarm-scoped network with exactly this name. */
    static Optional<SwarmNetwork> named(EngineReader manager, String name)
            throws RemoteException, InterruptedException {
        return matching(manager, "name", name).stream()
                .filter(network -> network.name().equals(name))
                .findFirst();
    }

    /** Returns the swarm's counterpart of the network {@code host} or {@code bridge}. No list includes those. */
    static Optional<SwarmNetwork> predefined(EngineReader manager, String name)
            throws RemoteException, InterruptedException {
        return manager.find(ApiPath.to("/networks", name).with("scope", "swarm"))
                .map(SwarmNetwork::new);
    }

    /** Returns the engine's local network with exactly this name. */
    public static Optional<SwarmNetwork> local(EngineReader engine, String name)
            throws RemoteException, InterruptedException {
        return engine.find(ApiPath.to("/networks", name).with("scope", "local"))
                .map(SwarmNetwork::new)
                .filter(network -> network.name().equals(name));
    }

    /**
     * Returns the network with this ID, or empty if the engine has none.
     *
     * <p>Inspecting a network gives a misleading answer in two cases, so the network is then read from the list of all
     * networks. From API 1.52, the engine reports a network as missing until the leader has allocated it. For a network
     * with one of the {@link #NODE_LOCAL_DRIVERS}, the engine shows this node's own instance, which exists only while
     * the node runs a task on it.
     */
    public static Optional<SwarmNetwork> find(EngineReader engine, String id)
            throws RemoteException, InterruptedException {
        Optional<SwarmNetwork> inspected = engine.find(ApiPath.to("/networks", id))
                .map(SwarmNetwork::new)
                .filter(network -> !network.isNodeLocal());
        return inspected.isPresent()
                ? inspected
                : list(engine).stream()
                        .filter(network -> network.id().equals(id))
                        .findFirst();
    }

    public static Optional<SwarmNetwork> ingress(EngineReader manager) throws RemoteException, InterruptedException {
        return list(manager).stream()
                .filter(network -> network.isSwarmScoped() && network.isIngress())
                .findFirst();
    }

    @Override
    public String id() {
        return json.path("Id").asString("");
    }

    @Override
    public String name() {
        return json.path("Name").asString("");
    }

    @Override
    public JsonNode labels() {
        return json.path("Labels");
    }

    @Override
    public Entries outputs() {
        return ObjectOutputs.toStored(ID, id(), name());
    }

    /** A network that cannot have ownership labels is flagged as imported, so that the state records its ownership. */
    Entries managedOutputs() {
        return cannotBeLabeled() ? outputs().with(OwnerLabels.IMPORTED, Values.bool(true)) : outputs();
    }

    public ApiPath apiPath() {
        return ApiPath.to("/networks", id());
    }

    public boolean isSwarmScoped() {
        return json.path("Scope").asString("").equals("swarm");
    }

    private boolean isNodeLocal() {
        return isSwarmScoped()
                && NODE_LOCAL_DRIVERS.contains(json.path("Driver").asString(""));
    }

    public List<String> subnets() {
        return json.at("/IPAM/Config")
                .valueStream()
                .map(pool -> pool.path("Subnet").asString(""))
                .toList();
    }

    public Stream<Cidr> ipv4Subnets() {
        return subnets().stream().flatMap(subnet -> Cidr.parseIpv4(subnet).stream());
    }

    /** Returns the IP addresses of the nodes on this network, as far as the inspected engine has heard of them. */
    public Set<String> peerAddresses() {
        return json.path("Peers")
                .valueStream()
                .map(peer -> peer.path("IP").asString(""))
                .collect(Collectors.toSet());
    }

    public boolean isOverlay() {
        return isSwarmScoped() && json.path("Driver").asString("").equals("overlay");
    }

    public Optional<Integer> mtu() {
        return OverlayMtu.parse(json.path("Options").path(NetworkValidator.MTU_OPTION));
    }

    public boolean isIngress() {
        return json.path("Ingress").asBoolean(false);
    }

    /** Returns whether the swarm has allocated the network's addresses. Until then, the network reports no driver. */
    boolean isAllocated() {
        return !json.path("Driver").asString("").isEmpty();
    }

    /** Returns the name of the config-only network that holds the settings, or an empty string if there is none. */
    String configFrom() {
        return json.at("/ConfigFrom/Network").asString("");
    }

    /** Returns whether the network lacks ownership labels because the engine allows none with {@code config_from}. */
    boolean cannotBeLabeled() {
        return !configFrom().isEmpty() && OwnerLabels.hasNoOwner(labels());
    }
}
