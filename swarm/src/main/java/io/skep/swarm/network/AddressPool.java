package io.skep.swarm.network;

import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.schema.MaybeKnown;
import io.skep.plans.schema.PartlyKnown;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Named;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.document.DocumentWriter;
import io.skep.swarm.engineapi.document.ObservedValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An address pool of a network. A spec holds a single pool as top-level attributes, and several as {@code pool} blocks.
 *
 * @param auxAddresses reserved addresses by name. Engines store them, but swarms do not.
 */
public record AddressPool(
        MaybeKnown<String> subnet,
        MaybeKnown<String> gateway,
        MaybeKnown<String> ipRange,
        PartlyKnown<Map<String, String>> auxAddresses,
        @Named("subnet") Value rawSubnet) {
    static final String BLOCK = "pool";
    static final String AUX_ADDRESSES = "aux_addresses";

    private static final List<String> KEYS = List.of("subnet", "gateway", "ip_range", AUX_ADDRESSES);
    private static final SpecReader<AddressPool> READER = SpecReader.of(AddressPool.class);

    /** Returns all pools of a spec, in either notation. The list is empty if the swarm allocates the subnet. */
    public static List<AddressPool> of(Entries spec) {
        List<Entries> blocks = NetworkSpec.of(spec).poolBlocks();
        if (!blocks.isEmpty()) {
            return blocks.stream().map(READER::read).toList();
        }
        return KEYS.stream().allMatch(key -> spec.get(key) instanceof Value.Nothing)
                ? List.of()
                : List.of(READER.read(spec));
    }

    /** Returns the subnets of the pools, skipping those that are unknown or invalid. */
    public static List<Cidr> subnets(List<AddressPool> pools) {
        return pools.stream().flatMap(pool -> pool.cidr().stream()).toList();
    }

    public Optional<Cidr> cidr() {
        return subnet.known().flatMap(Cidr::parse);
    }

    /** Returns the body with a single {@code pool} block rewritten as the equivalent top-level attributes. */
    static Entries normalize(Entries body) {
        NetworkSpec spec = NetworkSpec.of(body);
        Entries normalized = body;
        if (spec.poolBlocks().size() == 1 && !spec.subnet().isSet()) {
            for (String key : KEYS) {
                normalized = normalized.with(key, spec.poolBlocks().getFirst().get(key));
            }
        }
        return spec.poolBlocks().size() < 2 ? normalized.with(BLOCK, Value.NOTHING) : normalized;
    }

    /** Writes the IPAM settings of a spec into a request that creates a network. */
    static void writeIpam(Entries spec, ObjectNode request) {
        ObjectNode ipam = request.putObject("IPAM")
                .put("Driver", NetworkSpec.of(spec).ipamDriver().known().orElse("default"));
        new DocumentWriter(spec, ipam).map("ipam_options", "Options");
        for (AddressPool pool : of(spec)) {
            ObjectNode document = ipam.withArray("Config").addObject();
            pool.subnet.known().ifPresent(text -> document.put("Subnet", text));
            pool.gateway.known().ifPresent(text -> document.put("Gateway", text));
            // Some engines refuse a range with host bits, and the others ignore those bits.
            pool.ipRange
                    .known()
                    .ifPresent(text -> document.put(
                            "IPRange",
                            Cidr.parse(text).map(Cidr::toCompressedString).orElse(text)));
            DocumentWriter.putMap(document, "AuxiliaryAddresses", pool.auxAddresses.known());
        }
    }

    /**
     * Returns a copy of an engine's network document that uses the spec's spelling for equivalent
     * addresses, and the spec's order of IPv4 and IPv6 pools. Otherwise a plan would report
     * differences that mean nothing.
     *
     * <p>Docker Engine 29 shortens IPv6 addresses and clears the host bits of a range, even in
     * networks that an older engine created. And every engine lists the IPv4 pools first in its own
     * instance of a network.
     */
    static JsonNode spelledAs(Entries spec, JsonNode network) {
        JsonNode copy = network.deepCopy();
        for (JsonNode document : copy.at("/IPAM/Config")) {
            for (AddressPool pool : of(spec)) {
                pool.subnet.known().ifPresent(text -> respell(document, "Subnet", text));
                pool.gateway.known().ifPresent(text -> respell(document, "Gateway", text));
                pool.ipRange.known().ifPresent(text -> respell(document, "IPRange", text));
                pool.auxAddresses
                        .known()
                        .forEach((name, text) -> respell(document.path("AuxiliaryAddresses"), name, text));
            }
        }
        if (copy.at("/IPAM/Config") instanceof ArrayNode documents) {
            orderFamilies(documents, subnets(of(spec)));
        }
        return copy;
    }

    /**
     * Reorders the pools so that IPv4 and IPv6 alternate as they do in {@code subnets}. The order
     * within each family stays, because it decides which pool addresses are allocated from first.
     */
    private static void orderFamilies(ArrayNode documents, List<Cidr> subnets) {
        List<JsonNode> rest = new ArrayList<>(documents.values());
        documents.removeAll();
        for (Cidr subnet : subnets) {
            rest.stream()
                    .filter(document -> document.path("Subnet").asString("").contains(":") == subnet.isIpv6())
                    .findFirst()
                    .ifPresent(document -> documents.add(rest.remove(rest.indexOf(document))));
        }
        documents.addAll(rest);
    }

    /** Returns whether a spec has an IPv6 subnet. */
    static boolean hasIpv6(Entries spec) {
        return subnets(of(spec)).stream().anyMatch(Cidr::isIpv6);
    }

    /** Returns a network without its IPv6 pools. */
    static JsonNode withoutIpv6(JsonNode network) {
        JsonNode copy = network.deepCopy();
        if (copy.at("/IPAM/Config") instanceof ArrayNode pools) {
            pools.removeIf(pool -> Cidr.parse(pool.path("Subnet").asString(""))
                    .filter(Cidr::isIpv6)
                    .isPresent());
        }
        return copy;
    }

    private static void respell(JsonNode document, String field, String text) {
        Optional<Cidr> observed = Cidr.parseBlockOrAddress(document.path(field).asString(""));
        if (observed.isPresent() && observed.equals(Cidr.parseBlockOrAddress(text))) {
            ((ObjectNode) document).put(field, text);
        }
    }

    /** Returns the observed IPAM settings of a network: a single pool as attributes, several as blocks. */
    static ObservedValues readIpam(JsonNode network) {
        JsonNode ipam = network.path("IPAM");
        ObservedValues observed =
                new ObservedValues().text("ipam_driver", ipam.path("Driver")).map("ipam_options", ipam.path("Options"));
        List<Entries> pools = new ArrayList<>();
        for (JsonNode document : ipam.path("Config")) {
            ObservedValues pool = new ObservedValues()
                    .text("subnet", document.path("Subnet"))
                    .text("gateway", document.path("Gateway"))
                    .text("ip_range", document.path("IPRange"));
            JsonNode auxiliary = document.path("AuxiliaryAddresses");
            pools.add((auxiliary.isEmpty() ? pool : pool.map(AUX_ADDRESSES, auxiliary)).entries());
        }
        if (pools.size() == 1) {
            KEYS.forEach(key -> observed.put(key, pools.getFirst().get(key)));
        }
        return pools.size() > 1 ? observed.blocks(BLOCK, pools) : observed;
    }
}
