package io.skep.plans.network;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.network.LocalPools.Pool;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.resource.Kinds;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides which ranges the bridges of one host may have. A bridge adds a route to the host, so it hides every other
 * machine in its range, from the host and from all containers.
 *
 * <p>Of the routes, Docker Engine 20.10 to 29 avoids only those that are on-link and in the main table. It takes a range
 * that is behind a gateway, or in the table of a VPN.
 *
 * @param used what the host must still reach
 * @param onLink what the engine skips by itself
 */
public record BridgeRanges(List<Cidr> used, List<Cidr> onLink) {

    /**
     * For a host that uses nearly all of Docker's ranges. The first is reserved for benchmarks (RFC 2544), so it is
     * neither on the internet nor in a company's plan. Both are at the end of what {@link FreeAddressPool} offers.
     */
    private static final LocalPools SPARE =
            new LocalPools(List.of(Pool.of("198.19.0.0/16", 21), Pool.of("10.254.0.0/16", 21)));

    private static final int ENOUGH_SUBNETS = 8;

    /** Returns the ranges of a host, which must also reach the other hosts of the state. */
    public static BridgeRanges of(HostLinks host, ReadContext context) {
        return of(host, hostAddresses(context));
    }

    static BridgeRanges of(HostLinks host, List<Cidr> otherHosts) {
        HostLinks own = host.withoutDockerBridges();
        return new BridgeRanges(
                Stream.concat(own.usedRanges().stream(), otherHosts.stream()).toList(), own.onLinkRanges());
    }

    /** Returns the public and private addresses of all hosts that exist. */
    public static List<Cidr> hostAddresses(ReadContext context) {
        return context.outputs(Kinds.HOST).values().stream()
                .map(HostOutputs::of)
                .flatMap(host -> Stream.concat(host.privateAddress().stream(), host.address().stream()))
                .flatMap(address -> Cidr.parseIpv4(address).stream())
                .toList();
    }

    /** Returns a range that a bridge with this subnet would hide, in whole or in part. */
    public Optional<Cidr> hiddenBy(Cidr subnet) {
        return used.stream().filter(subnet::overlaps).findFirst();
    }

    /**
     * Returns a range that keeps an engine with these pools from choosing for itself: one that it might hide, or one
     * that leaves it no subnet at all.
     */
    public Optional<Cidr> conflictWith(LocalPools pools) {
        LocalPools offered = pools.without(onLink);
        return offered.isEmpty()
                ? onLink.stream()
                        .filter(range -> pools.bases().stream().anyMatch(range::overlaps))
                        .findFirst()
                : offered.bases().stream()
                        .flatMap(base -> hiddenBy(base).stream())
                        .findFirst();
    }

    /** Returns the subnets for a bridge that skep chooses itself: what is left of the pools, and then the spare ones. */
    public LocalPools choices(LocalPools pools, List<Cidr> taken) {
        return new LocalPools(Stream.concat(pools.pools().stream(), SPARE.pools().stream())
                        .toList())
                .without(used)
                .without(taken);
    }

    /** Returns what is free of Docker's default pools, and a spare pool if that is little. Empty if nothing is free. */
    public LocalPools freePools() {
        LocalPools free = LocalPools.DOCKER_DEFAULT.without(used);
        if (free.subnets().count() >= ENOUGH_SUBNETS) {
            return free;
        }
        return new LocalPools(Stream.concat(free.pools().stream(), SPARE.without(used).pools().stream())
                .toList());
    }
}
