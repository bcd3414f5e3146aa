package io.skep.swarm.network;

import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.DocumentWriter;
import io.skep.swarm.document.ObservedValues;
import io.skep.swarm.engineapi.EngineJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/**
 * Converts the address pools of a network between the spec and the Engine API. A spec holds a single pool as top-level
 * attributes and multiple pools as {@code pool} blocks. Performs no I/O.
 */
final class AddressPools {

    static final String BLOCK = "pool";
    /** The attribute that holds reserved addresses by name. Engines store these addresses, but swarms do not. */
    static final String AUX_ADDRESSES = "aux_addresses";

    private static final List<String> KEYS = List.of("subnet", "gateway", "ip_range", AUX_ADDRESSES);

    private AddressPools() {}

    /** Returns the body with a single {@code pool} block rewritten as the equivalent top-level attributes. */
    static Entries normalize(Entries body) {
        List<Entries> blocks = blocks(body);
        Entries normalized = body;
        if (blocks.size() == 1 && Values.textOf(body, "subnet").isEmpty()) {
            for (String key : KEYS) {
                normalized = normalized.with(key, blocks.getFirst().get(key));
            }
        }
        return blocks.size() < 2 ? normalized.with(BLOCK, Value.NOTHING) : normalized;
    }

    /** Returns all pools of a spec, in either notation. The list is empty if the swarm allocates the subnet. */
    static List<Entries> of(Entries spec) {
        List<Entries> blocks = blocks(spec);
        if (!blocks.isEmpty()) {
            return blocks;
        }
        Entries single = Entries.NONE;
        for (String key : KEYS) {
            single = single.with(key, spec.get(key));
        }
        return single.entries().isEmpty() ? List.of() : List.of(single);
    }

    /** Returns the subnets of a spec, skipping those that are unknown or invalid. */
    static List<Cidr> subnets(Entries spec) {
        return of(spec).stream().flatMap(pool -> cidr(pool, "subnet").stream()).toList();
    }

    /** Parses an attribute of a pool as a CIDR block. */
    static Optional<Cidr> cidr(Entries pool, String key) {
        return Values.textOf(pool, key).flatMap(Cidr::parse);
    }

    /** Returns the pools of a spec as the API's {@code IPAM.Config} array. */
    static ArrayNode toIpamConfig(Entries spec) {
        ArrayNode documents = EngineJson.array();
        for (Entries pool : of(spec)) {
            new DocumentWriter(pool, documents.addObject())
                    .text("subnet", "Subnet")
                    .text("gateway", "Gateway")
                    .text("ip_range", "IPRange")
                    .map(AUX_ADDRESSES, "AuxiliaryAddresses");
        }
        return documents;
    }

    /**
     * Adds the pools in {@code IPAM.Config} to the observed values: a single pool as attributes, multiple pools as
     * blocks.
     */
    static void read(JsonNode documents, ObservedValues observed) {
        List<Entries> pools = new ArrayList<>();
        for (JsonNode document : documents) {
            ObservedValues pool = new ObservedValues()
                    .text("subnet", document.path("Subnet"))
                    .text("gateway", document.path("Gateway"))
                    .text("ip_range", document.path("IPRange"));
            JsonNode auxiliary = document.path("AuxiliaryAddresses");
            if (!auxiliary.isEmpty()) {
                pool.map(AUX_ADDRESSES, auxiliary);
            }
            pools.add(pool.entries());
        }
        if (pools.size() == 1) {
            KEYS.forEach(key -> observed.put(key, pools.getFirst().get(key)));
        } else if (!pools.isEmpty()) {
            observed.put(BLOCK, new Items(List.copyOf(pools)));
        }
    }

    private static List<Entries> blocks(Entries spec) {
        return Values.itemsOf(spec, BLOCK).stream()
                .filter(Entries.class::isInstance)
                .map(Entries.class::cast)
                .toList();
    }
}
