package io.skep.swarm.network;

import static io.skep.plans.schema.Attribute.defaulted;
import static io.skep.plans.schema.Attribute.optional;
import static io.skep.plans.schema.Attribute.required;

import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;

/**
 * The schema of the {@code network} block. The engine cannot update a network, so every attribute forces replacement.
 */
final class NetworkSchema {

    private static final Type TEXT = new Type.Text();
    private static final Type OPTIONS = new Type.MapOf(TEXT, true);
    static final String GATEWAY = "The address of its gateway.";
    static final String RANGE = "The part of the subnet that tasks get addresses from.";

    static final Schema POOL = Schema.of(
            required("subnet", TEXT, "The subnet, such as 10.7.0.0/24.").replacing(),
            optional("gateway", TEXT, GATEWAY).replacing(),
            optional("ip_range", TEXT, RANGE).replacing());

    static final Schema SCHEMA = Schema.of(
                    usual("driver", TEXT, Values.text("overlay"), "The network driver."),
                    optional("subnet", TEXT, "The subnet, such as 10.7.0.0/24. Default: allocated by the swarm.")
                            .replacing(),
                    optional("gateway", TEXT, GATEWAY).replacing(),
                    optional("ip_range", TEXT, RANGE).replacing(),
                    optional("ipam_driver", TEXT, "The IPAM driver. Default: the engine's built-in driver.")
                            .replacing(),
                    usual("ipam_options", OPTIONS, Entries.NONE, "Options of that driver."),
                    usual("options", OPTIONS, Entries.NONE, "Options of the driver."),
                    optional("mtu", new Type.Number(true), "The MTU in bytes.").replacing(),
                    truth("attachable", "Whether plain containers may join it."),
                    truth("internal", "Whether it has no way out."),
                    truth("encrypted", "Whether traffic between nodes is encrypted."),
                    optional("ipv6", new Type.Bool(), "Whether to enable IPv6.").replacing(),
                    optional(
                                    "ingress",
                                    new Type.Bool(),
                                    "Whether this is the swarm's one ingress network, for the routing mesh.")
                            .replacing(),
                    optional(
                                    "config_from",
                                    TEXT,
                                    "The config-only network that holds each node's settings: config_network.NAME.name.")
                            .replacing(),
                    usual("labels", OPTIONS, Entries.NONE, "Labels of the network."))
            .withBlock("pool", false, true, POOL);

    private NetworkSchema() {}

    private static Attribute truth(String name, String meaning) {
        return usual(name, new Type.Bool(), Values.bool(false), meaning);
    }

    private static Attribute usual(String name, Type type, Value otherwise, String meaning) {
        return defaulted(name, type, otherwise, meaning).replacing();
    }
}
