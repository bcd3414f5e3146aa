package io.skep.swarm.network;

import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Named;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.Map;
import java.util.Optional;

/**
 * The fields of a network, except for its address pools, which {@link AddressPools} reads. A field that is unknown until
 * apply has its default. A {@code raw} component holds a field as it is.
 */
public record NetworkSpec(
        String driver,
        Optional<String> subnet,
        Optional<String> ipamDriver,
        Map<String, String> options,
        Optional<Long> mtu,
        boolean attachable,
        boolean internal,
        boolean encrypted,
        boolean ipv6,
        boolean ingress,
        Optional<String> configFrom,
        @Named("driver") Value rawDriver,
        @Named("options") Entries rawOptions,
        @Named("config_from") Value rawConfigFrom) {

    private static final SpecReader<NetworkSpec> READER = SpecReader.of(NetworkSpec.class, NetworkSchema.SCHEMA);

    public static NetworkSpec of(Entries spec) {
        return READER.read(spec);
    }

    /** Returns whether the driver is {@code overlay}, or may turn out to be. */
    public boolean isOverlay() {
        return driver.equals("overlay");
    }

    /** Returns whether the driver is known to be {@code overlay}. */
    boolean isKnownOverlay() {
        return isOverlay() && Values.revealed(rawDriver) instanceof Value.Text;
    }

    /** Returns whether {@code config_from} is set, even if its value is not known yet. */
    public boolean usesConfigFrom() {
        return !(rawConfigFrom instanceof Value.Nothing);
    }
}
