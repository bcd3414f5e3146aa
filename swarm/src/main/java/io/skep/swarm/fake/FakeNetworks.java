package io.skep.swarm.fake;

import io.skep.plans.hcl.net.Cidr;
import io.skep.swarm.engineapi.EngineJson;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Simulates the networks of a fake swarm. Networks get subnets that do not overlap, and can be removed only while they
 * are unused. Guarded by the swarm's lock.
 */
final class FakeNetworks {

    private static final String KIND = "networks";

    private final FakeStore store;
    private final FakeTasks tasks;
    private final JsonNode begun;

    FakeNetworks(FakeStore store, FakeTasks tasks, JsonNode begun) {
        this.store = store;
        this.tasks = tasks;
        this.begun = begun;
    }

    /** Returns whether a network is the default ingress network that the engine creates when it initializes a swarm. */
    static boolean enginesOwn(JsonNode network) {
        return network.path("Ingress").asBoolean(false)
                && network.path("Labels").isEmpty();
    }

    /** Creates a network and returns its ID, or returns the engine's error response. */
    FakeResponse create(String prefix, ObjectNode body) {
        if (body.path("Ingress").asBoolean(false) && ingress().isPresent()) {
            return FakeResponse.refused(
                    409,
                    "rpc error: code = AlreadyExists desc = ingress network ("
                            + FakeStore.idOf(ingress().get()) + ") is already present");
        }
        boolean settled = !body.path("Labels").isEmpty()
                || !body.path("Options").isEmpty()
                || !body.path("IPAM").path("Config").isEmpty();
        if (settled && !body.path("ConfigFrom").path("Network").asString("").isEmpty()) {
            return FakeResponse.refused(
                    403,
                    "user specified configurations are not supported if the network depends on a configuration network");
        }
        ObjectNode network = body.deepCopy();
        network.remove("CheckDuplicate");
        network.put("Scope", "swarm");
        ObjectNode ipam = network.path("IPAM") instanceof ObjectNode given ? given : network.putObject("IPAM");
        if (!ipam.has("Driver")) {
            ipam.put("Driver", "default");
        }
        if (!network.has("Driver")) {
            network.put("Driver", "overlay");
        }
        if (network.path("Driver").asString("").equals("overlay") && !allocate(network, ipam)) {
            // An empty driver is the only sign that a swarm accepted a network but could not allocate its addresses.
            network.put("Driver", "");
        }
        String id = store.add(KIND, prefix, network);
        return new FakeResponse(201, EngineJson.write(EngineJson.object().put("ID", id).put("Id", id)));
    }

    private boolean allocate(ObjectNode network, ObjectNode ipam) {
        ArrayNode pools = ipam.path("Config") instanceof ArrayNode given ? given : EngineJson.array();
        if (pools.isEmpty()) {
            pools.addObject().put("Subnet", free());
        }
        for (JsonNode each : pools) {
            ObjectNode pool = (ObjectNode) each;
            // A swarm does not store auxiliary addresses.
            pool.remove("AuxiliaryAddresses");
            Optional<Cidr> subnet = ipv4(pool.path("Subnet").asString(""));
            if (subnet.isPresent()) {
                if (taken().stream().anyMatch(subnet.get()::overlaps)) {
                    return false;
                }
                if (!pool.has("Gateway")) {
                    pool.put("Gateway", subnet.get().address(BigInteger.ONE));
                }
            }
        }
        ipam.set("Config", pools);
        ObjectNode options = network.path("Options") instanceof ObjectNode given ? given : network.putObject("Options");
        options.put("com.docker.network.driver.overlay.vxlanid_list", Integer.toString(4096 + store.count()));
        return true;
    }

    /** Returns the error response for removing a network that is in use, or empty if it can be removed. */
    Optional<FakeResponse> held(String id, JsonNode network) {
        if (network.path("Ingress").asBoolean(false)) {
            return user(service -> publishes(service.path("Spec").path("EndpointSpec")))
                    .map(name -> FakeResponse.refused(
                            400,
                            "rpc error: code = FailedPrecondition desc = ingress network cannot be removed because service "
                                    + name + " depends on it"));
        }
        return user(service -> EngineJson.write(
                                service.path("Spec").path("TaskTemplate").path("Networks"))
                        .contains(id))
                .map(name -> "service " + name)
                .or(() -> tasks.using(id) ? Optional.of("task x") : Optional.empty())
                .map(user -> FakeResponse.refused(
                        400, "rpc error: code = FailedPrecondition desc = network " + id + " is in use by " + user));
    }

    private Optional<String> user(Predicate<ObjectNode> uses) {
        return store.list("services").stream()
                .filter(uses)
                .map(service -> service.path("Spec").path("Name").asString(""))
                .findFirst();
    }

    private static boolean publishes(JsonNode endpoint) {
        for (JsonNode port : endpoint.path("Ports")) {
            if (!port.path("PublishMode").asString("ingress").equals("host")) {
                return true;
            }
        }
        return false;
    }

    private Optional<ObjectNode> ingress() {
        return store.list(KIND).stream()
                .filter(network -> network.path("Ingress").asBoolean(false))
                .findFirst();
    }

    /** Returns the next unallocated subnet of the default address pool. */
    private String free() {
        Cidr pool = ipv4(begun.path("DefaultAddrPool").path(0).asString("10.0.0.0/8"))
                .orElseThrow(() -> new IllegalStateException("the fake engine supports only IPv4 address pools"));
        List<Cidr> taken = taken();
        Cidr next =
                new Cidr(pool.network(), pool.bits(), begun.path("SubnetSize").asInt(24));
        while (taken.stream().anyMatch(next::overlaps)) {
            next = new Cidr(next.end(), next.bits(), next.prefixLength());
        }
        return next.toString();
    }

    private List<Cidr> taken() {
        List<Cidr> taken = new ArrayList<>();
        for (ObjectNode network : store.list(KIND)) {
            for (JsonNode pool : network.path("IPAM").path("Config")) {
                ipv4(pool.path("Subnet").asString("")).ifPresent(taken::add);
            }
        }
        return taken;
    }

    private static Optional<Cidr> ipv4(String text) {
        return Cidr.parse(text).filter(block -> !block.isIpv6());
    }
}
