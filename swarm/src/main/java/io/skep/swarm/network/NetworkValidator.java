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

    static final String MTU = "com.docker.network.driver.mtu";
    private static final List<String> SETTINGS = List.of(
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
    private static final Set<Value> EMPTY =
            Set.of(Value.NOTHING, Entries.NONE, Values.bool(false), new Items(List.of()));
    private static final int LEAST_MTU = 68;
    private static final int LEAST_MTU_OF_IPV6 = 1280;
    private static final int MOST_MTU = 65_535;

    @Override
    public void accept(EvaluatedBlock item) {
        Entries body = item.body();
        boolean blocks = !Values.itemsOf(body, AddressPools.BLOCK).isEmpty();
        if (blocks && Values.textOf(body, "subnet").isPresent()) {
            wrong(item, "subnet", "has both a subnet attribute and a pool block. Use one pool block for each subnet.");
        }
        List<Entries> pools = AddressPools.of(body);
        for (int each = 0; each < pools.size(); each++) {
            pool(item, blocks ? AddressPools.BLOCK + "[" + each + "]." : "", pools.get(each));
        }
        List<Cidr> subnets = AddressPools.subnets(body);
        for (int one = 0; one < subnets.size(); one++) {
            for (int other = one + 1; other < subnets.size(); other++) {
                if (subnets.get(one).overlaps(subnets.get(other))) {
                    wrong(
                            item,
                            AddressPools.BLOCK + "[0]",
                            "has overlapping pools: " + subnets.get(one) + " and " + subnets.get(other) + ".");
                }
            }
        }
        versions(item, subnets);
        mtu(item);
        ingress(item);
        from(item);
    }

    /** Reports the settings that the engine rejects on a network with {@code config_from}. */
    private static void from(EvaluatedBlock item) {
        Entries body = item.body();
        if (!NetworkDocument.takes(body)) {
            return;
        }
        for (String key : SETTINGS) {
            if (!EMPTY.contains(body.get(key))) {
                wrong(
                        item,
                        key,
                        "cannot set " + key + " together with config_from. Set it on the network that config_from refers to.");
            }
        }
        if (Values.textOf(body, "driver").filter("overlay"::equals).isPresent()) {
            wrong(
                    item,
                    NetworkDocument.CONFIG_FROM,
                    "sets config_from, which the overlay driver does not support. Use another driver, such as macvlan.");
        }
    }

    private static void pool(EvaluatedBlock item, String at, Entries pool) {
        Optional<String> subnet = Values.textOf(pool, "subnet");
        Optional<Cidr> block = subnet.flatMap(Cidr::parse);
        if (subnet.isPresent() && block.isEmpty()) {
            wrong(item, at + "subnet", "has an invalid subnet \"" + subnet.get() + "\". Use CIDR notation, such as 10.7.0.0/24.");
        } else if (subnet.isPresent()
                && !subnet.get().equals(block.orElseThrow().toString())
                && !block.get().isIpv6()) {
            wrong(
                    item,
                    at + "subnet",
                    "has the subnet \"" + subnet.get() + "\", which does not start at a network address. Use " + block.get() + ".");
        }
        within(item, at, pool, "gateway", "a single address, such as 10.7.0.1", block);
        within(item, at, pool, "ip_range", "a range in CIDR notation, such as 10.7.0.128/25", block);
        for (Value address : Values.entriesOf(pool, AddressPools.AUXILIARY).entries().values()) {
            Entries alone = pool.with(AddressPools.AUXILIARY, address);
            within(item, at, alone, AddressPools.AUXILIARY, "a single address for each name, such as 10.7.0.2", block);
        }
    }

    private static void within(EvaluatedBlock item, String at, Entries pool, String key, String form, Optional<Cidr> subnet) {
        Optional<String> text = Values.textOf(pool, key);
        if (text.isEmpty()) {
            return;
        }
        Optional<Cidr> part = key.equals("ip_range") ? text.flatMap(Cidr::parse) : text.flatMap(Cidr::parseAddress);
        if (part.isEmpty()) {
            wrong(item, at + key, "has an invalid " + key + " \"" + text.get() + "\". Use " + form + ".");
        } else if (!pool.entries().containsKey("subnet")) {
            wrong(item, at + key, "sets " + key + " without a subnet. Add the subnet that contains it.");
        } else if (subnet.isPresent() && !subnet.get().contains(part.get())) {
            wrong(
                    item,
                    at + key,
                    "sets " + key + " to " + text.get() + ", which is outside its subnet " + subnet.get() + ".");
        }
    }

    private static void versions(EvaluatedBlock item, List<Cidr> subnets) {
        boolean asked = Values.boolOf(item.body(), "ipv6").orElse(false);
        boolean given = subnets.stream().anyMatch(Cidr::isIpv6);
        boolean known = subnets.size() == AddressPools.of(item.body()).size();
        if (asked && !given && known) {
            wrong(
                    item,
                    "ipv6",
                    "enables ipv6 but has no IPv6 subnet, and a swarm does not allocate one." + " Add pool { subnet = \"fd00:7::/64\" }.");
        } else if (given && !asked) {
            wrong(item, AddressPools.BLOCK + "[0]", "has an IPv6 subnet but does not set ipv6 = true.");
        }
    }

    private static void mtu(EvaluatedBlock item) {
        int least = Values.boolOf(item.body(), "ipv6").orElse(false) ? LEAST_MTU_OF_IPV6 : LEAST_MTU;
        Values.longOf(item.body(), "mtu")
                .filter(mtu -> mtu < least || mtu > MOST_MTU)
                .ifPresent(mtu ->
                        wrong(item, "mtu", "has an mtu of " + mtu + ". It must be between " + least + " and " + MOST_MTU + "."));
        if (Values.longOf(item.body(), "mtu").isPresent()
                && Values.textMapOf(item.body(), "options").containsKey(MTU)) {
            wrong(item, "mtu", "sets both mtu and the option " + MTU + ". Remove the option.");
        }
    }

    private static void ingress(EvaluatedBlock item) {
        Entries body = item.body();
        if (!Values.boolOf(body, "ingress").orElse(false)) {
            return;
        }
        if (!Values.textOf(body, "driver").filter("overlay"::equals).isPresent()) {
            wrong(item, "driver", "is an ingress network, which requires the overlay driver.");
        }
        for (String key : List.of("attachable", "internal")) {
            if (Values.boolOf(body, key).orElse(false)) {
                wrong(item, key, "is an ingress network and cannot be " + key + ".");
            }
        }
    }

    private static void wrong(EvaluatedBlock item, String key, String what) {
        item.problems()
                .error(
                        "Invalid network",
                        item.address() + " " + what,
                        item.written().getOrDefault(key, item.place()));
    }
}
