package io.skep.plans.network;

import io.skep.plans.hcl.net.Cidr;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * An engine's {@code default-address-pools}: the IPv4 ranges from which it takes {@code docker0}, {@code
 * docker_gwbridge} and every other bridge network that has no subnet of its own.
 */
public record LocalPools(List<Pool> pools) {

    public static final LocalPools DOCKER_DEFAULT = new LocalPools(List.of(
            Pool.of("172.17.0.0/16", 16),
            Pool.of("172.18.0.0/16", 16),
            Pool.of("172.19.0.0/16", 16),
            Pool.of("172.20.0.0/14", 16),
            Pool.of("172.24.0.0/14", 16),
            Pool.of("172.28.0.0/14", 16),
            Pool.of("192.168.0.0/16", 20)));

    /** A range that is handed out in subnets whose prefix length is {@code size}. */
    public record Pool(Cidr base, int size) {

        public Pool {
            size = Math.clamp(size, base.prefixLength(), base.bits());
        }

        static Pool of(String base, int size) {
            return new Pool(Cidr.parse(base).orElseThrow(), size);
        }

        public Stream<Cidr> subnets() {
            return Stream.iterate(
                    new Cidr(base.network(), base.bits(), size),
                    base::contains,
                    subnet -> new Cidr(subnet.end(), subnet.bits(), size));
        }
    }

    /** Reads {@code DefaultAddressPools} of an engine's {@code /info}, which lists none if they are the default. */
    public static LocalPools reported(JsonNode list) {
        List<Pool> pools = list.valueStream()
                .flatMap(pool -> Cidr.parseIpv4(pool.path("Base").asString("")).stream()
                        .map(base -> new Pool(base, pool.path("Size").asInt(0))))
                .toList();
        return pools.isEmpty() ? DOCKER_DEFAULT : new LocalPools(pools);
    }

    public boolean isEmpty() {
        return pools.isEmpty();
    }

    public List<Cidr> bases() {
        return pools.stream().map(Pool::base).toList();
    }

    /** Returns the subnets in the order in which an engine that has just started hands them out. */
    public Stream<Cidr> subnets() {
        return pools.stream().flatMap(Pool::subnets);
    }

    /** Returns whether a range is exactly one of the subnets. */
    public boolean handsOut(Cidr subnet) {
        return pools.stream().anyMatch(pool -> pool.base().contains(subnet) && pool.size() == subnet.prefixLength());
    }

    /** Returns the pools without each subnet that overlaps one of the ranges. */
    public LocalPools without(Collection<Cidr> ranges) {
        return new LocalPools(pools.stream()
                .flatMap(pool -> FreeAddressPool.freeBlocks(pool.base(), ranges, pool.size())
                        .map(block -> new Pool(block, pool.size())))
                .toList());
    }
}
