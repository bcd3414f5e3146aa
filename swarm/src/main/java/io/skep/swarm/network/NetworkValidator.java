package io.skep.swarm.network;

import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Validates the rules for {@code network} and {@code config_network} blocks that a schema cannot express, such as that
 * addresses are well-formed and consistent with each other.
 */
final class NetworkValidator implements Consumer<EvaluatedBlock> {

    static final String MTU_OPTION = "com.docker.network.driver.mtu";
    private static final List<String> CONFIG_FROM_CONFLICTS = List.of(
            "subnet",
            "gateway",
            "ip_range",
            AddressPools.BLOCK,
            "ipam_driver",
            "ipam_options",
            "options",
            "mtu",
            "encrypted",
            "ipv6",
            "labels");
    private static final Set<Value> EMPTY_VALUES =
            Set.of(Value.NOTHING, Entries.NONE, Values.bool(false), new Items(List.of()));
    private static final int MIN_MTU = 68;
    private static final int MIN_IPV6_MTU = 1280;
    private static final int MAX_MTU = 65_535;

    @Override
    public void accept(EvaluatedBlock block) {
        Entries body = block.body();
        boolean hasPoolBlocks = !Values.itemsOf(body, AddressPools.BLOCK).isEmpty();
        if (hasPoolBlocks && Values.textOf(body, "subnet").isPresent()) {
            reportError(
                    block,
                    "subnet",
                    "has both a subnet attribute and a pool block. Use one pool block for each subnet.");
        }
        List<Entries> pools = AddressPools.of(body);
        for (int index = 0; index < pools.size(); index++) {
            validatePool(block, hasPoolBlocks ? AddressPools.BLOCK + "[" + index + "]." : "", pools.get(index));
        }
        List<Cidr> subnets = AddressPools.subnets(body);
        for (int first = 0; first < subnets.size(); first++) {
            for (int second = first + 1; second < subnets.size(); second++) {
                if (subnets.get(first).overlaps(subnets.get(second))) {
                    reportError(
                            block,
                            AddressPools.BLOCK + "[0]",
                            "has overlapping pools: " + subnets.get(first) + " and " + subnets.get(second) + ".");
                }
            }
        }
        validateIpv6(block, subnets);
        validateMtu(block);
        validateIngress(block);
        validateConfigFrom(block);
    }

    /** Reports the settings that the engine rejects on a network with {@code config_from}. */
    private static void validateConfigFrom(EvaluatedBlock block) {
        Entries body = block.body();
        if (!NetworkDocument.usesConfigFrom(body)) {
            return;
        }
        for (String key : CONFIG_FROM_CONFLICTS) {
            if (!EMPTY_VALUES.contains(body.get(key))) {
                reportError(
                        block,
                        key,
                        "cannot set " + key
                                + " together with config_from. Set it on the network that config_from refers to.");
            }
        }
        if (Values.textOf(body, "driver").filter("overlay"::equals).isPresent()) {
            reportError(
                    block,
                    NetworkDocument.CONFIG_FROM,
                    "sets config_from, which the overlay driver does not support. Use another driver, such as macvlan.");
        }
    }

    private static void validatePool(EvaluatedBlock block, String pathPrefix, Entries pool) {
        Optional<String> subnet = Values.textOf(pool, "subnet");
        Optional<Cidr> cidr = subnet.flatMap(Cidr::parse);
        if (subnet.isPresent() && cidr.isEmpty()) {
            reportError(
                    block,
                    pathPrefix + "subnet",
                    "has an invalid subnet \"" + subnet.get() + "\". Use CIDR notation, such as 10.7.0.0/24.");
        } else if (subnet.isPresent()
                && !subnet.get().equals(cidr.orElseThrow().toString())
                && !cidr.get().isIpv6()) {
            reportError(
                    block,
                    pathPrefix + "subnet",
                    "has the subnet \"" + subnet.get() + "\", which does not start at a network address. Use "
                            + cidr.get() + ".");
        }
        validateWithinSubnet(block, pathPrefix, pool, "gateway", "a single address, such as 10.7.0.1", cidr);
        validateWithinSubnet(
                block, pathPrefix, pool, "ip_range", "a range in CIDR notation, such as 10.7.0.128/25", cidr);
        for (Value address :
                Values.entriesOf(pool, AddressPools.AUX_ADDRESSES).entries().values()) {
            Entries singleAddress = pool.with(AddressPools.AUX_ADDRESSES, address);
            validateWithinSubnet(
                    block,
                    pathPrefix,
                    singleAddress,
                    AddressPools.AUX_ADDRESSES,
                    "a single address for each name, such as 10.7.0.2",
                    cidr);
        }
    }

    private static void validateWithinSubnet(
            EvaluatedBlock block,
            String pathPrefix,
            Entries pool,
            String key,
            String expectedFormat,
            Optional<Cidr> subnet) {
        Optional<String> text = Values.textOf(pool, key);
        if (text.isEmpty()) {
            return;
        }
        Optional<Cidr> parsed = key.equals("ip_range") ? text.flatMap(Cidr::parse) : text.flatMap(Cidr::parseAddress);
        if (parsed.isEmpty()) {
            reportError(
                    block,
                    pathPrefix + key,
                    "has an invalid " + key + " \"" + text.get() + "\". Use " + expectedFormat + ".");
        } else if (!pool.entries().containsKey("subnet")) {
            reportError(block, pathPrefix + key, "sets " + key + " without a subnet. Add the subnet that contains it.");
        } else if (subnet.isPresent() && !subnet.get().contains(parsed.get())) {
            reportError(
                    block,
                    pathPrefix + key,
                    "sets " + key + " to " + text.get() + ", which is outside its subnet " + subnet.get() + ".");
        }
    }

    private static void validateIpv6(EvaluatedBlock block, List<Cidr> subnets) {
        boolean ipv6Enabled = Values.boolOf(block.body(), "ipv6").orElse(false);
        boolean hasIpv6Subnet = subnets.stream().anyMatch(Cidr::isIpv6);
        boolean allSubnetsKnown =
                subnets.size() == AddressPools.of(block.body()).size();
        if (ipv6Enabled && !hasIpv6Subnet && allSubnetsKnown) {
            reportError(
                    block,
                    "ipv6",
                    "enables ipv6 but has no IPv6 subnet, and a swarm does not allocate one."
                            + " Add pool { subnet = \"fd00:7::/64\" }.");
        } else if (hasIpv6Subnet && !ipv6Enabled) {
            reportError(block, AddressPools.BLOCK + "[0]", "has an IPv6 subnet but does not set ipv6 = true.");
        }
    }

    private static void validateMtu(EvaluatedBlock block) {
        int minimum = Values.boolOf(block.body(), "ipv6").orElse(false) ? MIN_IPV6_MTU : MIN_MTU;
        Values.longOf(block.body(), "mtu")
                .filter(mtu -> mtu < minimum || mtu > MAX_MTU)
                .ifPresent(mtu -> reportError(
                        block,
                        "mtu",
                        "has an mtu of " + mtu + ". It must be between " + minimum + " and " + MAX_MTU + "."));
        if (Values.longOf(block.body(), "mtu").isPresent()
                && Values.textMapOf(block.body(), "options").containsKey(MTU_OPTION)) {
            reportError(block, "mtu", "sets both mtu and the option " + MTU_OPTION + ". Remove the option.");
        }
    }

    private static void validateIngress(EvaluatedBlock block) {
        Entries body = block.body();
        if (!Values.boolOf(body, "ingress").orElse(false)) {
            return;
        }
        if (!Values.textOf(body, "driver").filter("overlay"::equals).isPresent()) {
            reportError(block, "driver", "is an ingress network, which requires the overlay driver.");
        }
        for (String key : List.of("attachable", "internal")) {
            if (Values.boolOf(body, key).orElse(false)) {
                reportError(block, key, "is an ingress network and cannot be " + key + ".");
            }
        }
    }

    private static void reportError(EvaluatedBlock block, String key, String detail) {
        block.diagnostics()
                .error(
                        "Invalid network",
                        block.address() + " " + detail,
                        block.sourceRanges().getOrDefault(key, block.range()));
    }
}
