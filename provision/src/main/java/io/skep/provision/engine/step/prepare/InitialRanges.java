package io.skep.provision.engine.step.prepare;

import static io.skep.plans.warning.ProgressWarnings.NETWORK_PROBLEM;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.network.BridgeRanges;
import io.skep.plans.network.LocalPools;
import io.skep.provision.engine.daemon.HostSetup;
import io.skep.provision.engine.daemon.LogLimit;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Keeps the bridges of an engine that skep installs out of the networks that its host reaches. Like the {@link
 * LogLimit}, these settings are not part of the spec, and skep does not manage them afterwards.
 */
public final class InitialRanges {

    private static final String POOLS = "default-address-pools";
    private static final String BRIDGE_ADDRESS = "bip";

    /** Each of these decides the range of the default bridge. */
    private static final List<String> BRIDGE_KEYS = List.of(BRIDGE_ADDRESS, "bridge", "fixed-cidr");

    private InitialRanges() {}

    /**
     * Adds free address pools to the {@code daemon.json} of a new engine. Returns the file unchanged if the pools are
     * already set, or if Docker's default pools overlap nothing that the host reaches.
     *
     * @param context reports the choice
     */
    public static ObjectNode addTo(
            ObjectNode file, List<HostSetup.Flag> flags, BridgeRanges ranges, ReadContext context) {
        Optional<Cidr> conflict = ranges.conflictWith(LocalPools.DOCKER_DEFAULT);
        if (conflict.isEmpty() || isSet(POOLS, file, flags)) {
            return file;
        }
        String reason = "Docker's default ranges overlap " + conflict.get() + ", which the host reaches";
        LocalPools free = ranges.freePools();
        if (free.isEmpty()) {
            context.warnNow(
                    NETWORK_PROBLEM,
                    reason + ", and no other range is free. Set " + POOLS + " in the engine block's options");
            return file;
        }
        ObjectNode result = file.deepCopy();
        ArrayNode pools = result.putArray(POOLS);
        free.pools()
                .forEach(pool ->
                        pools.addObject().put("base", pool.base().toString()).put("size", pool.size()));
        context.note(reason + ", so " + POOLS + " is set to "
                + free.bases().stream().map(Cidr::toString).collect(Collectors.joining(", ")));
        // Under an on-link route such as a VPN's 128.0.0.0/1, the engine finds no subnet in any pool, and does not
        // start.
        if (free.without(ranges.onLink()).isEmpty() && BRIDGE_KEYS.stream().noneMatch(key -> isSet(key, file, flags))) {
            Cidr subnet = free.subnets().findFirst().orElseThrow();
            result.put(BRIDGE_ADDRESS, subnet.address(BigInteger.ONE) + "/" + subnet.prefixLength());
            context.note("docker0 gets " + subnet);
        }
        return result;
    }

    private static boolean isSet(String key, ObjectNode file, List<HostSetup.Flag> flags) {
        return Stream.concat(file.propertyNames().stream(), flags.stream().map(HostSetup.Flag::key))
                .anyMatch(key::equals);
    }
}
