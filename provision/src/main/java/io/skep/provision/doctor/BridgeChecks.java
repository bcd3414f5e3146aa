package io.skep.provision.doctor;

import io.skep.plans.effect.WithoutEffect;
import io.skep.plans.failure.NextStep;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.network.BridgeRanges;
import io.skep.plans.network.HostLinks;
import io.skep.plans.network.LocalPools;
import io.skep.plans.remote.HostAddresses;
import io.skep.provision.problem.Problem;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finds the bridges of a running engine that hide a network from their host, and those that soon would. skep never moves
 * them by itself, because that interrupts their containers. Performs no I/O.
 *
 * @param host the host's name
 * @param pools the engine's pools
 */
public record BridgeChecks(String host, HostLinks links, BridgeRanges ranges, LocalPools pools) {

    private static final String CHECK = "pools";

    /** An overlap with this many of the subnets that the engine hands out next is imminent. */
    private static final int NEXT_SUBNETS = 8;

    public List<Problem> findings() {
        List<Problem> findings = new ArrayList<>();
        // Each repair gets a subnet of its own.
        Iterator<Cidr> free = ranges.choices(LocalPools.DOCKER_DEFAULT, links.usedRanges())
                .subnets()
                .iterator();
        for (HostLinks.LinkAddress bridge : links.addresses()) {
            if (HostAddresses.isDockerBridge(bridge.device())) {
                ranges.hiddenBy(bridge.subnet())
                        .ifPresent(hidden -> findings.add(Problem.warning(
                                CHECK,
                                Problem.Subject.of(Problem.SubjectKind.HOST, host),
                                "the bridge " + bridge.device() + " has " + bridge.subnet() + ", which overlaps "
                                        + hidden + ", so the host and its containers cannot reach all of that",
                                /* detail= */ "",
                                free.hasNext()
                                        ? repair(bridge.device(), free.next())
                                        : Problem.manual("No range is free. Narrow the host's routes."))));
            }
        }
        checkNextSubnets().ifPresent(findings::add);
        return findings;
    }

    @WithoutEffect("only advises the commands")
    private List<NextStep> repair(String device, Cidr free) {
        return switch (device) {
            case "docker0" ->
                List.of(
                        NextStep.manual("Set options = { bip = \"" + free.address(BigInteger.ONE) + "/"
                                + free.prefixLength() + "\" } in the engine block. That restarts the engine."),
                        NextStep.skep("apply"));
            case "docker_gwbridge" ->
                List.of(
                        NextStep.manual("These steps restart the engine, which also stops standalone containers."
                                + " If no other node can take the tasks, add -force to the drain."),
                        NextStep.skep("drain", host),
                        new NextStep.RunOnHost(host, recreateGatewayBridge(free)),
                        NextStep.skep("activate", host));
            default ->
                Problem.manual("Create the network " + device.substring("br-".length()) + " again, with the subnet "
                        + free + ". `docker network inspect` on the host shows its name and its containers.");
        };
    }

    /** The routing mesh stays attached on a drained node, and the restart attaches it to the new bridge. */
    @WithoutEffect("only advises the commands")
    private String recreateGatewayBridge(Cidr subnet) {
        int mtu = links.mtuAt("docker_gwbridge");
        return "sudo sh -c 'docker network disconnect -f docker_gwbridge gateway_ingress-sbox;"
                + " docker network rm docker_gwbridge && docker network create --subnet " + subnet
                + " -o com.docker.network.bridge.name=docker_gwbridge -o com.docker.network.bridge.enable_icc=false"
                + (mtu < HostLinks.USUAL_MTU ? " -o com.docker.network.driver.mtu=" + mtu : "")
                + " docker_gwbridge; systemctl restart docker'";
    }

    private Optional<Problem> checkNextSubnets() {
        // The engine skips its own bridges and the host's name servers too.
        return pools.without(links.onLinkRanges())
                .without(links.nameServers())
                .subnets()
                .limit(NEXT_SUBNETS)
                .flatMap(subnet -> ranges.hiddenBy(subnet).stream())
                .findFirst()
                .map(hidden -> Problem.warning(
                        CHECK,
                        host,
                        "the host reaches " + hidden + ", from which the engine will soon take a bridge network",
                        "Set a subnet on each new bridge network" + poolAdvice()));
    }

    private String poolAdvice() {
        LocalPools free = ranges.freePools();
        return free.isEmpty()
                ? ""
                : free.pools().stream()
                        .map(pool -> "{ base = \"" + pool.base() + "\", size = " + pool.size() + " }")
                        .collect(Collectors.joining(
                                ", ",
                                ". Or set options = { default-address-pools = [",
                                "] } in the engine block, which restarts the engine"));
    }
}
