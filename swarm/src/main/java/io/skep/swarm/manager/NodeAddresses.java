package io.skep.swarm.manager;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.network.HostLinks;
import io.skep.plans.remote.HostAddresses;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.document.DocumentWriter;
import java.math.BigInteger;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The addresses with which a host initializes or joins a swarm. They cannot be changed afterward.
 *
 * @param listen the address and port on which the node listens for manager traffic
 * @param advertise the address advertised to other nodes
 * @param dataPath the address for overlay traffic; empty to use {@code advertise}
 */
public record NodeAddresses(String listen, String advertise, Optional<String> dataPath) {

    static final String LISTEN = "listen_addr";
    static final String ADVERTISE = "advertise_addr";
    static final String DATA_PATH = "data_path_addr";

    private static final String DEFAULT_LISTEN_ADDRESS = "0.0.0.0:2377";
    private static final int DEFAULT_SUBNET_SIZE = 24;

    /** Resolves the addresses in a node's spec against the host's interfaces, once its private one is up. */
    public static NodeAddresses of(ApplyContext context, Address host, Entries nodeSpec)
            throws RemoteException, InterruptedException {
        Entries spec = context.resolve(nodeSpec);
        if (NodeSpec.of(spec).advertiseAddr().known().isEmpty()) {
            AdvertiseAddress.awaitPrivateAddress(context, host);
        }
        return resolve(context, host, spec);
    }

    /**
     * Resolves the addresses in a spec whose values are all known. Throws a non-retryable error if the host has no
     * matching address.
     */
    public static NodeAddresses resolve(ReadContext context, Address host, Entries nodeSpec)
            throws RemoteException, InterruptedException {
        NodeSpec spec = NodeSpec.of(nodeSpec);
        Optional<String> listen = spec.listenAddr().known();
        Optional<String> dataPath = spec.dataPathAddr().known();
        String advertise =
                AdvertiseAddress.resolve(context, host, spec.advertiseAddr().known());
        if (listen.isEmpty() && dataPath.isEmpty()) {
            return new NodeAddresses(DEFAULT_LISTEN_ADDRESS, advertise, Optional.empty());
        }
        HostAddresses hostAddresses = HostAddresses.read(context.connectReadOnly(host), host.label());
        return new NodeAddresses(
                listen.isEmpty() ? DEFAULT_LISTEN_ADDRESS : hostAddresses.resolveWithPort(LISTEN, listen.get()),
                advertise,
                dataPath.isEmpty() ? dataPath : Optional.of(hostAddresses.resolve(DATA_PATH, dataPath.get())));
    }

    /**
     * Returns the addresses with which the host initializes a swarm. Unlike a join, that has no peer from which the engine could
     * learn its own address. So behind NAT, it refuses to listen on all addresses of a host that has several.
     */
    public NodeAddresses forInit(HostLinks links) {
        return Cidr.parseAddress(advertise)
                .filter(_ -> listen.equals(DEFAULT_LISTEN_ADDRESS))
                .flatMap(links::addressBehind)
                .map(own -> own.isIpv6() ? "[" + own.address(BigInteger.ZERO) + "]" : own.address(BigInteger.ZERO))
                .map(own -> new NodeAddresses(own + ":2377", advertise, dataPath))
                .orElse(this);
    }

    /** Returns the address that carries overlay traffic. */
    public String overlayAddress() {
        return dataPath.orElse(advertise);
    }

    /** Returns only the address attributes of a node's spec. */
    public static Entries addressAttributes(Entries nodeSpec) {
        return Entries.NONE
                .with(LISTEN, nodeSpec.get(LISTEN))
                .with(ADVERTISE, nodeSpec.get(ADVERTISE))
                .with(DATA_PATH, nodeSpec.get(DATA_PATH));
    }

    /**
     * Returns a new body for {@code POST /swarm/init}, with the addresses and the settings that
     * cannot change later.
     */
    public ObjectNode toInitRequest(Entries swarmSpec) {
        ObjectNode document = toRequestBody();
        new DocumentWriter(swarmSpec, document)
                .texts("default_addr_pool", "DefaultAddrPool")
                .number("subnet_size", "SubnetSize")
                .number("data_path_port", "DataPathPort");
        // The default is the Docker CLI's. Without a size, Engine 28 starts a swarm that cannot allocate any network.
        if (!document.path("DefaultAddrPool").isEmpty() && !document.has("SubnetSize")) {
            document.put("SubnetSize", DEFAULT_SUBNET_SIZE);
        }
        return document;
    }

    /** Returns a new request body that contains the address fields for initializing or joining a swarm. */
    public ObjectNode toRequestBody() {
        ObjectNode document = EngineJson.object();
        document.put("ListenAddr", listen);
        document.put("AdvertiseAddr", advertise);
        dataPath.ifPresent(address -> document.put("DataPathAddr", address));
        return document;
    }
}
