package io.skep.swarm.cluster;

import static io.skep.plans.warning.ProgressWarnings.NETWORK_PROBLEM;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.network.BridgeRanges;
import io.skep.plans.network.FreeAddressPool;
import io.skep.plans.network.HostLinks;
import io.skep.plans.network.LocalPools;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.manager.settings.SwarmSpec;
import io.skep.swarm.network.rules.PlannedSubnets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses the address pool and the MTU of a swarm that is about to be initialized, so that they fit its hosts'
 * networks. For example, hosts in 10.0.0.0/16 collide with Docker's default pool of 10.0.0.0/8, so the swarm gets
 * 10.128.0.0/9.
 *
 * @param first the network of the host that initializes the swarm
 * @param peers the networks of some of the other nodes
 */
record NewSwarmNetwork(HostLinks first, List<HostLinks> peers) {

    private static final String PEERS = "peer_hosts";
    private static final String FIXED_SUBNETS = "fixed_subnets";

    /**
     * A sample is enough, because the nodes of a large swarm share a few networks. Every node is still checked when it
     * joins.
     */
    private static final int MAX_PEERS = 8;

    /**
     * Adds to the spec for {@link InitSwarm} what the step cannot find out itself: other hosts to read, and the subnets
     * that the topology's networks have chosen.
     */
    static Entries withSurroundings(Entries spec, Address firstHost, PlanContext context) {
        List<String> peers = context.desiredAddresses(Kinds.NODE).stream()
                .map(Address::host)
                .filter(host -> !host.equals(firstHost) && isRunning(context, host))
                .limit(MAX_PEERS)
                .map(Address::toString)
                .toList();
        List<String> subnets = PlannedSubnets.stated(context);
        Entries withPeers = peers.isEmpty() ? spec : spec.with(PEERS, Values.texts(peers));
        return subnets.isEmpty() ? withPeers : withPeers.with(FIXED_SUBNETS, Values.texts(subnets));
    }

    /** The swarm does not wait for a host that the same apply creates or starts. */
    private static boolean isRunning(PlanContext context, Address host) {
        return context.reachability(host).isReadable() && !(context.change(host) instanceof Change.Replace);
    }

    static NewSwarmNetwork read(ApplyContext context, Address host, Entries spec)
            throws RemoteException, InterruptedException {
        List<Optional<HostLinks>> peers =
                FanOut.map(Values.textsOf(spec, PEERS), peer -> readPeer(context, Address.parse(peer)));
        return new NewSwarmNetwork(
                HostLinks.read(context, host),
                peers.stream().flatMap(Optional::stream).toList());
    }

    private static Optional<HostLinks> readPeer(ApplyContext context, Address peer) throws InterruptedException {
        try {
            return Optional.of(HostLinks.read(context, peer));
        } catch (RemoteException e) {
            context.progress("The network of " + peer.label() + " is checked when it joins: " + FailureMessage.of(e));
            return Optional.empty();
        }
    }

    /** Returns the smallest MTU between the nodes, given the first one's address for overlay traffic. */
    int mtu(String address) {
        return peers.stream().mapToInt(peer -> peer.mtuTowards(address)).reduce(first.mtuAt(address), Math::min);
    }

    /** Returns the spec with a pool of its own, if it states none and Docker's default would collide with something. */
    Entries withFreePool(ApplyContext context, Entries spec, LocalPools localPools) {
        SwarmSpec settings = SwarmSpec.of(spec);
        if (!settings.defaultAddrPool().require().isEmpty()) {
            warnOfOverlaps(context, parse(settings.defaultAddrPool().require().stream()));
            return spec;
        }
        List<Cidr> used = usedRanges(context, spec);
        used.addAll(localPools.bases());
        Optional<Cidr> collision =
                used.stream().filter(FreeAddressPool.DOCKER_DEFAULT::overlaps).findFirst();
        if (collision.isEmpty()) {
            return spec;
        }
        String reason = "Docker's default address pool overlaps " + collision.get();
        int subnetSize = Math.toIntExact(settings.subnetSize().get());
        Optional<Cidr> pool = FreeAddressPool.avoiding(used, subnetSize);
        if (pool.isEmpty()) {
            context.warnNow(NETWORK_PROBLEM, reason + ", and no other pool is free. Set a subnet on each network");
            return spec;
        }
        context.progress(reason + ", so the swarm gets " + pool.get());
        return spec.with("default_addr_pool", Values.texts(List.of(pool.get().toString())))
                .with("subnet_size", Values.number(subnetSize));
    }

    /** A pool that the user has chosen stays. Only a route of the first host's main table refuses it. */
    private void warnOfOverlaps(ApplyContext context, List<Cidr> pools) {
        List<Cidr> used = usedRanges(context, Entries.NONE);
        for (Cidr pool : pools) {
            used.stream()
                    .filter(pool::overlaps)
                    .findFirst()
                    .ifPresent(range -> context.warnNow(
                            NETWORK_PROBLEM,
                            "default_addr_pool " + pool + " overlaps " + range
                                    + ", which a host uses. Tasks on a network with those addresses cannot reach it"));
        }
    }

    private List<Cidr> usedRanges(ApplyContext context, Entries spec) {
        List<Cidr> used = new ArrayList<>(first.usedRanges());
        peers.forEach(peer -> used.addAll(peer.usedRanges()));
        used.addAll(BridgeRanges.hostAddresses(context));
        used.addAll(parse(Values.textsOf(spec, FIXED_SUBNETS).stream()));
        return used;
    }

    /** Returns the pools and the fixed subnets that a spec states. */
    static List<Cidr> overlayRanges(Entries spec) {
        return parse(Stream.concat(
                SwarmSpec.of(spec).defaultAddrPool().require().stream(), Values.textsOf(spec, FIXED_SUBNETS).stream()));
    }

    private static List<Cidr> parse(Stream<String> ranges) {
        return ranges.flatMap(range -> Cidr.parseIpv4(range).stream()).toList();
    }
}
