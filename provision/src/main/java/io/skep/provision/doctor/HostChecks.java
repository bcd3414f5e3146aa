package io.skep.provision.doctor;

import io.skep.plans.hcl.net.Cidr;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;

/**
 * Evaluates host inspections and returns findings. Performs no I/O.
 *
 * @param written the address pools and subnets configured for overlay networks
 * @param usual whether overlay networks also use Swarm's default address pool; an overlap with that pool is only a
 *     warning
 */
public record HostChecks(List<String> written, boolean usual) {

    /** The engine's default address pool for overlay networks. */
    private static final String USUAL = "10.0.0.0/8";

    private static final Duration MUCH_SKEW = Duration.ofMinutes(30);
    private static final Duration SOME_SKEW = Duration.ofSeconds(5);
    private static final String SET_CLOCK =
            "Swarm certificates would appear expired or not yet valid. Set the clock" + " and keep it synchronized with NTP (`timedatectl set-ntp true`)";

    /**
     * Creates the checks for a topology.
     *
     * @param pools the swarm's address pools, if any are configured
     * @param subnets the configured subnets of its networks; other networks are allocated from the pools
     */
    public static HostChecks of(List<String> pools, List<String> subnets) {
        List<String> written = new ArrayList<>(pools);
        written.addAll(subnets);
        return new HostChecks(List.copyOf(written), pools.isEmpty());
    }

    /** Returns the problems that prevent a host from running in a swarm. */
    public List<Finding> grave(String host, HostInspection sight) {
        List<Finding> found = new ArrayList<>(DiskChecks.grave(host, sight));
        if (sight.skew().abs().compareTo(MUCH_SKEW) > 0) {
            found.add(skew(true, host, sight));
        }
        overlap(sight, written).ifPresent(what -> found.add(pool(true, host, what)));
        return found;
    }

    /** Returns all errors and warnings for one host. */
    public List<Finding> of(String host, HostInspection sight) {
        List<Finding> found = new ArrayList<>(grave(host, sight));
        found.addAll(DiskChecks.lesser(host, sight));
        if (sight.skew().abs().compareTo(SOME_SKEW) > 0 && sight.skew().abs().compareTo(MUCH_SKEW) <= 0) {
            found.add(skew(false, host, sight));
        }
        if (usual) {
            overlap(sight, List.of(USUAL)).ifPresent(what -> found.add(pool(false, host, what)));
        }
        if (sight.swarm().equals("error")
                || sight.swarm().equals("locked")
                || !sight.trouble().isBlank()) {
            found.add(new Finding(
                    true,
                    "swarm",
                    host,
                    "the engine reports this swarm status: " + (sight.swarm() + " " + sight.trouble()).strip(),
                    sight.swarm().equals("locked")
                            ? "Run `docker swarm unlock`, or set autolock = true so that `skep apply` unlocks it"
                            : "If the host is a node of the topology, `skep apply` makes it leave and rejoin the swarm"));
        }
        if (!sight.missing().isEmpty()) {
            found.add(new Finding(
                    false,
                    "kernel",
                    host,
                    "the kernel (" + sight.kernel() + ") is missing " + String.join(", ", sight.missing()),
                    "Overlay networks require vxlan. Virtual IPs and the routing mesh require ip_vs. Install the" + " modules for this kernel, or use endpoint_mode = \"dnsrr\" and mode = \"host\""));
        }
        if (!sight.resolves()) {
            found.add(new Finding(
                    false,
                    "dns",
                    host,
                    "the host cannot resolve registry-1.docker.io",
                    "Fix /etc/resolv.conf, or preload images and use a registry that the host can resolve"));
        }
        return found;
    }

    /** Returns the findings that come from comparing hosts with each other. */
    public List<Finding> ofAll(SortedMap<String, HostInspection> sights) {
        List<Finding> found = new ArrayList<>();
        TreeSet<String> engines = new TreeSet<>();
        TreeSet<Integer> mtus = new TreeSet<>();
        for (Map.Entry<String, HostInspection> each : sights.entrySet()) {
            if (!each.getValue().engine().isEmpty()) {
                engines.add(each.getValue().engine());
            }
            if (each.getValue().mtu() > 0) {
                mtus.add(each.getValue().mtu());
            }
        }
        if (engines.size() > 1) {
            found.add(new Finding(
                    false,
                    "engine",
                    "",
                    "the engines run different versions: " + String.join(", ", engines),
                    "Set the same version in all engine blocks and run `skep apply`"));
        }
        if (mtus.size() > 1) {
            found.add(new Finding(
                    false,
                    "mtu",
                    "",
                    "the hosts' interfaces have different MTUs: " + mtus,
                    "Large packets between the hosts are dropped. Set mtu = " + (mtus.first() - 50) + " on overlay networks, or use the same MTU on all hosts"));
        }
        return found;
    }

    /** Returns an error if the clocks of two hosts that will share a swarm differ too much. */
    static Optional<Finding> apart(String host, HostInspection sight, String other, HostInspection its) {
        Duration between = sight.skew().minus(its.skew());
        return between.abs().compareTo(MUCH_SKEW) > 0
                ? Optional.of(new Finding(
                        true,
                        "clock",
                        host,
                        "the clock is " + between.abs().toSeconds() + " s " + (between.isNegative() ? "behind" : "ahead of") + " the clock of " + other,
                        SET_CLOCK))
                : Optional.empty();
    }

    private static Finding skew(boolean fatal, String host, HostInspection sight) {
        long seconds = sight.skew().abs().toSeconds();
        return new Finding(
                fatal,
                "clock",
                host,
                "the clock is " + seconds + " s " + (sight.skew().isNegative() ? "behind" : "ahead of") + " this machine's",
                SET_CLOCK);
    }

    private static Finding pool(boolean fatal, String host, String what) {
        return new Finding(
                fatal,
                "pools",
                host,
                what,
                "Nodes would lose access to that network. Choose another default_addr_pool or subnet");
    }

    private static Optional<String> overlap(HostInspection sight, List<String> pools) {
        for (String pool : pools) {
            for (String route : sight.routes()) {
                Optional<Cidr> network = Cidr.parse(route).filter(block -> !block.isIpv6());
                if (network.isPresent()
                        && Cidr.parse(pool).filter(network.get()::overlaps).isPresent()) {
                    return Optional.of(
                            "the route to " + route + " overlaps " + pool + ", which overlay networks use");
                }
            }
        }
        return Optional.empty();
    }
}
