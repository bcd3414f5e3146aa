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
    static final String GATEWAY_DESCRIPTION = "The gateway address of the subnet.";
    static final String IP_RANGE_DESCRIPTION = "The range within the subnet from which container IPs are allocated.";

    static final Schema POOL = Schema.of(
            required("subnet", TEXT, "The subnet, such as 10.7.0.0/24.").replacing(),
            optional("gateway", TEXT, GATEWAY_DESCRIPTION).replacing(),
            optional("ip_range", TEXT, IP_RANGE_DESCRIPTION).replacing());

    static final Schema SCHEMA = Schema.of(
                    replacingWithDefault("driver", TEXT, Values.text("overlay"), "The network driver."),
                    optional("subnet", TEXT, "The subnet, such as 10.7.0.0/24. Default: allocated by the swarm.")
                            .replacing(),
                    optional("gateway", TEXT, GATEWAY_DESCRIPTION).replacing(),
                    optional("ip_range", TEXT, IP_RANGE_DESCRIPTION).replacing(),
                    optional("ipam_driver", TEXT, "The IPAM driver. Default: the engine's built-in driver.")
                            .replacing(),
                    replacingWithDefault("ipam_options", OPTIONS, Entries.NONE, "Options of the IPAM driver."),
                    replacingWithDefault("options", OPTIONS, Entries.NONE, "Options of the network driver."),
                    optional("mtu", new Type.Number(true), "The MTU in bytes.").replacing(),
                    flag("attachable", "Whether standalone containers can attach to the network."),
                    flag("internal", "Whether to restrict external access to the network."),
                    flag("encrypted", "Whether traffic between nodes is encrypted."),
                    optional("ipv6", new Type.Bool(), "Whether to enable IPv6.").replacing(),
                    optional(
                                    "ingress",
                                    new Type.Bool(),
                                    "Whether this is the ingress (routing mesh) network. A swarm has only one.")
                            .replacing(),
                    optional(
                                    "config_from",
                                    TEXT,
                                    "The config-only network that holds each node's settings: config_network.NAME.name.")
                            .replacing(),
                    replacingWithDefault("labels", OPTIONS, Entries.NONE, "Labels of the network."))
            .withBlock("pool", false, true, POOL);

    private NetworkSchema() {}

    private static Attribute flag(String name, String description) {
        return replacingWithDefault(name, new Type.Bool(), Values.bool(false), description);
    }

    private static Attribute replacingWithDefault(String name, Type type, Value defaultValue, String description) {
        return defaulted(name, type, defaultValue, description).replacing();
    }
}
