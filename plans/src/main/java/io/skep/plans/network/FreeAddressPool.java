package io.skep.plans.network;

import io.skep.plans.hcl.net.Cidr;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses an address pool for a new swarm that overlaps nothing the hosts use. For example, if they use 10.0.0.0/16,
 * the pool is the largest free block of 10.0.0.0/8, which is 10.128.0.0/9.
 */
public final class FreeAddressPool {

    public static final Cidr DOCKER_DEFAULT = Cidr.parse("10.0.0.0/8").orElseThrow();

    /** In order of preference. Each engine takes its local networks from the rest of 172.16.0.0/12 and from 192.168.0.0/16. */
    private static final List<Cidr> RANGES = Stream.of("10.0.0.0/8", "172.16.0.0/16", "100.64.0.0/10", "198.18.0.0/15")
            .map(range -> Cidr.parse(range).orElseThrow())
            .toList();

    private static final int LONGEST_PREFIX = 16;

    /** A pool has room for at least 16 subnets. */
    private static final int SUBNET_BITS = 4;

    private FreeAddressPool() {}

    /** Returns the largest free block of the first range that has one. That is Docker's default if nothing is used in it. */
    public static Optional<Cidr> avoiding(Collection<Cidr> used, int subnetSize) {
        int longestPrefix = Math.min(LONGEST_PREFIX, subnetSize - SUBNET_BITS);
        Comparator<Cidr> largestFirst =
                Comparator.comparingInt(Cidr::prefixLength).thenComparing(Cidr::network);
        for (Cidr range : RANGES) {
            Optional<Cidr> largest = freeBlocks(range, used, longestPrefix).min(largestFirst);
            if (largest.isPresent()) {
                return largest;
            }
        }
        return Optional.empty();
    }

    /** Halves a block until each part is free or too small, and returns the free parts. */
    static Stream<Cidr> freeBlocks(Cidr block, Collection<Cidr> used, int longestPrefix) {
        List<Cidr> overlapping = used.stream().filter(block::overlaps).toList();
        if (overlapping.isEmpty()) {
            return Stream.of(block);
        }
        if (block.prefixLength() >= longestPrefix) {
            return Stream.empty();
        }
        Cidr lower = new Cidr(block.network(), block.bits(), block.prefixLength() + 1);
        Cidr upper = new Cidr(lower.end(), lower.bits(), lower.prefixLength());
        return Stream.of(lower, upper).flatMap(half -> freeBlocks(half, overlapping, longestPrefix));
    }
}
