package io.skep.swarm.network;

import static io.skep.plans.schema.Attribute.defaulted;
import static io.skep.plans.schema.Attribute.optional;
import static io.skep.plans.schema.Attribute.required;

import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.MaybeKnown;
import io.skep.plans.schema.PartlyKnown;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Named;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Map;

/** The fields of a network, except for its address pools, which {@link AddressPool} reads. */
public record NetworkSpec(
        MaybeKnown<String> driver,
        MaybeKnown<String> subnet,
        MaybeKnown<String> ipamDriver,
        PartlyKnown<Map<String, String>> options,
        MaybeKnown<Long> mtu,
        MaybeKnown<Boolean> attachable,
        MaybeKnown<Boolean> internal,
        MaybeKnown<Boolean> encrypted,
        MaybeKnown<Boolean> ipv6,
        MaybeKnown<Boolean> ingress,
        MaybeKnown<String> configFrom,

        @Named("options") PartlyKnown<Entries> rawOptions,

        @Named("pool") List<Entries> poolBlocks) {

    private static final Type TEXT = new Type.Text();
    private static final Type OPTIONS = new Type.MapOf(TEXT, /* shared= */ true);
    static final String GATEWAY_DESCRIPTION = "The gateway address of the subnet.";
    static final String IP_RANGE_DESCRIPTION = "The range within the subnet from which container IPs are allocated.";

    static final Schema POOL = Schema.of(
            required("subnet", TEXT, "The subnet, such as 10.7.0.0/24.").replacing(),
            optional("gateway", TEXT, GATEWAY_DESCRIPTION).replacing(),
            optional("ip_range", TEXT, IP_RANGE_DESCRIPTION).replacing());

    /** The engine cannot update a network, so every attribute forces replacement. */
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
                    optional(
                                    "mtu",
                                    new Type.Number(/* whole= */ true),
                                    "The MTU in bytes. Default for an overlay: that of the link between the nodes, up to 1500.")
                            .replacing(),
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
            .withBlock("pool", /* required= */ false, /* repeated= */ true, POOL);

    private static final SpecReader<NetworkSpec> READER = SpecReader.of(NetworkSpec.class, SCHEMA);

    public static NetworkSpec of(Entries spec) {
        return READER.read(spec);
    }

    /** Returns whether the driver is {@code overlay}, or may turn out to be. */
    public boolean isOverlay() {
        return driver.mayBe("overlay");
    }

    /** Returns whether the driver is known to be {@code overlay}. */
    boolean isKnownOverlay() {
        return driver.is("overlay");
    }

    /** Returns whether this is an overlay network whose MTU is left to skep. */
    boolean leavesMtuOpen() {
        return isKnownOverlay()
                && !usesConfigFrom()
                && !mtu.isSet()
                && !options.known().containsKey(NetworkValidator.MTU_OPTION);
    }

    /** Returns whether {@code config_from} is set, even if its value is not known yet. */
    public boolean usesConfigFrom() {
        return configFrom.isSet();
    }

    /**
     * Returns whether the swarm discards this network's subnets and options. For a driver that is
     * local to each node, it keeps only the driver's name (see Allocate in moby's cnmallocator).
     */
    boolean dropsSettings() {
        return SwarmNetwork.NODE_LOCAL_DRIVERS.stream().anyMatch(driver::is) && !usesConfigFrom();
    }

    private static Attribute flag(String name, String description) {
        return replacingWithDefault(name, new Type.Bool(), Values.bool(false), description);
    }

    private static Attribute replacingWithDefault(String name, Type type, Value defaultValue, String description) {
        return defaulted(name, type, defaultValue, description).replacing();
    }
}
