package io.skep.swarm.network;

import static io.skep.plans.schema.Attribute.defaulted;
import static io.skep.plans.schema.Attribute.optional;

import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.MaybeKnown;
import io.skep.plans.schema.PartlyKnown;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Named;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.document.ObjectNames;
import java.util.List;

/**
 * The spec of the {@code config_network} block. Only {@code hosts} can be updated in place. Every other attribute
 * forces replacement.
 */
record ConfigNetworkSpec(@Named("hosts") PartlyKnown<List<String>> hostReferences, MaybeKnown<String> name) {

    static final String HOSTS = "hosts";

    private static final Type TEXT = new Type.Text();
    private static final Type OPTIONS = new Type.MapOf(TEXT, /* shared= */ true);
    private static final Attribute AUX_ADDRESSES = optional(
                    AddressPool.AUX_ADDRESSES,
                    new Type.MapOf(TEXT, /* shared= */ false),
                    "Reserved addresses by name, such as { router = \"10.7.0.2\" }.")
            .replacing();

    static final Schema SCHEMA = Schema.of(
                    optional(
                                    HOSTS,
                                    new Type.ListOf(new Type.Reference(Kinds.HOST), /* ordered= */ false),
                                    "The hosts on which to create this network. Default: every node.")
                            .neededToPlan(),
                    optional(
                                    "name",
                                    TEXT,
                                    "The network's name on the engines, so that several blocks can configure it differently. Default: the block's label.")
                            .replacing(),
                    optional("subnet", TEXT, "The subnet on these hosts, such as 10.7.0.0/24.")
                            .replacing(),
                    optional("gateway", TEXT, NetworkSpec.GATEWAY_DESCRIPTION).replacing(),
                    optional("ip_range", TEXT, NetworkSpec.IP_RANGE_DESCRIPTION).replacing(),
                    AUX_ADDRESSES,
                    optional("ipam_driver", TEXT, "The IPAM driver. Default: the engine's built-in driver.")
                            .replacing(),
                    defaulted("ipam_options", OPTIONS, Entries.NONE, "Options of the IPAM driver.")
                            .replacing(),
                    defaulted(
                                    "options",
                                    OPTIONS,
                                    Entries.NONE,
                                    "Options of the network driver, such as { parent = \"eth1\" }.")
                            .replacing(),
                    optional("ipv6", new Type.Bool(), "Whether to enable IPv6.").replacing(),
                    defaulted("labels", OPTIONS, Entries.NONE, "Labels of the network.")
                            .replacing())
            .withBlock(
                    AddressPool.BLOCK,
                    /* required= */ false,
                    /* repeated= */ true,
                    NetworkSpec.POOL.withAttributes(List.of(AUX_ADDRESSES)));

    private static final SpecReader<ConfigNetworkSpec> READER = SpecReader.of(ConfigNetworkSpec.class, SCHEMA);

    static ConfigNetworkSpec of(Entries spec) {
        return READER.read(spec);
    }

    String dockerName(Address address) {
        return name.known().orElseGet(() -> ObjectNames.dockerName(address));
    }

    List<Address> hosts() {
        return hostReferences.known().stream()
                .map(text -> Address.parseReference(Kinds.HOST, text))
                .toList();
    }
}
