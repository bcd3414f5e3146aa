package io.skep.swarm.network;

import io.skep.plans.apply.Ownership;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.network.FreeAddressPool;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.SwarmView;
import io.skep.swarm.engineapi.document.AdoptedResource;
import io.skep.swarm.engineapi.document.NonDefaultValues;
import io.skep.swarm.engineapi.document.OwnerLabels;
import io.skep.swarm.engineapi.document.UnsupportedFields;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Converts the networks of a running swarm to topology resources. Does not modify the swarm. */
public final class NetworkImporter {

    private static final NonDefaultValues NON_DEFAULT_VALUES =
            new NonDefaultValues(Map.of("ipam_driver", Values.text("default")));
    private static final Set<String> IGNORED_PATHS = Set.of(
            "/Options/com.docker.network.driver.overlay.vxlanid_list",
            "/Options/" + NetworkValidator.MTU_OPTION,
            "/Driver");

    private NetworkImporter() {}

    /**
     * Converts one network. A subnet that the swarm allocated is written explicitly, so that the
     * network keeps it if it is recreated.
     *
     * <p>The subnet is left out in two cases. A stack's Compose file names no subnet, so the stack
     * could not take over such a network without replacing it. And in a swarm with a custom address
     * pool, plans warn about explicit subnets.
     */
    public static AdoptedResource toResource(SwarmNetwork network, SwarmView cluster) {
        Address address = Address.of(Kinds.NETWORK, network.name());
        Entries observed = NetworkDocument.observedValues(network.json());
        Entries body = NON_DEFAULT_VALUES.filter(NetworkSpec.SCHEMA, observed);
        Optional<AddressPool> only =
                Optional.of(AddressPool.of(body)).filter(all -> all.size() == 1).map(List::getFirst);
        // Leave out the gateway if it is the one that the engine would choose anyway.
        if (only.flatMap(NetworkImporter::defaultGateway)
                .equals(only.flatMap(pool -> pool.gateway().known()))) {
            body = body.with("gateway", Value.NOTHING);
        }
        boolean hasOwnPool = !cluster.addressPools().equals(List.of(FreeAddressPool.DOCKER_DEFAULT.toString()));
        if ((network.labels().has(OwnerLabels.STACK) || hasOwnPool) && isAllocated(body, cluster)) {
            body = body.with("subnet", Value.NOTHING);
        }
        if (OverlayMtu.recordedIn(network.labels()).isPresent()) {
            // skep chose this MTU itself. Leave it out, so that a stack or a block without an MTU
            // can take the network over.
            body = body.with("mtu", Value.NOTHING);
        }
        List<String> unsupported = new ArrayList<>(UnsupportedFields.describeLostFields(
                settings(network.json()),
                settings(NetworkDocument.createRequest(address, observed, new Ownership("", ""))),
                IGNORED_PATHS));
        Entries desired = NetworkDocument.normalize(NonDefaultValues.withDefaults(NetworkSpec.SCHEMA, body));
        unsupported.addAll(UnsupportedFields.describeDifferences(NetworkSpec.SCHEMA, desired, observed));
        return new AdoptedResource(address, NetworkSpec.SCHEMA, body, network.id(), unsupported);
    }

    /** Returns whether the network's only address setting is a subnet such as the swarm allocates. */
    private static boolean isAllocated(Entries body, SwarmView cluster) {

        return Stream.of("gateway", "ip_range", "pool").allMatch(key -> body.get(key) instanceof Value.Nothing)
                && NetworkSpec.of(body)
                        .subnet()
                        .known()
                        .flatMap(Cidr::parse)
                        .filter(subnet -> subnet.prefixLength() == cluster.subnetSize())
                        .filter(subnet -> cluster.addressPools().stream()
                                .flatMap(pool -> Cidr.parse(pool).stream())
                                .anyMatch(subnet::overlaps))
                        .isPresent();
    }

    /** Returns the first address of the subnet, which the engine uses as the default gateway. */
    private static Optional<String> defaultGateway(AddressPool pool) {
        return pool.cidr().filter(subnet -> !subnet.isIpv6()).map(subnet -> subnet.address(BigInteger.ONE));
    }

    private static ObjectNode settings(JsonNode network) {
        return ((ObjectNode) network.deepCopy()).retain("IPAM", "Options", "ConfigFrom");
    }
}
