package io.skep.swarm.network.host;

import static io.skep.plans.network.HostLinks.USUAL_MTU;
import static io.skep.plans.warning.ProgressWarnings.NETWORK_PROBLEM;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.effect.WithoutEffect;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.network.BridgeRanges;
import io.skep.plans.network.HostLinks;
import io.skep.plans.network.LocalPools;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.network.NetworkValidator;
import io.skep.swarm.network.OverlayMtu;
import io.skep.swarm.network.SwarmNetwork;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The local network through which tasks reach everything outside their overlay networks, on a host that is about to
 * become a node. The engine would create it with an MTU of 1500, and in a range that the host may have a route to.
 *
 * @param pools the engine's pools
 */
public record GatewayBridge(ApplyContext context, EngineApi engine, HostLinks host, LocalPools pools) {

    public static final String NAME = "docker_gwbridge";

    /** The options that the engine gives it. */
    private static final Map<String, String> OPTIONS = Map.of(
            SwarmNetwork.DEVICE_OPTION,
            NAME,
            "com.docker.network.bridge.enable_icc",
            "false",
            "com.docker.network.bridge.enable_ip_masquerade",
            "true");

    /**
     * Creates the bridge if the engine would give it a wrong MTU or subnet. An existing bridge is replaced only if it
     * <em>hides</em> a range: its subnet overlaps addresses that the host must reach, so their traffic goes to the bridge.
     *
     * @param address the host's address for overlay traffic. The bridge's MTU must also fit the link of this address
     * @param overlayRanges the ranges that the swarm's overlay networks have or will get
     */
    public void fit(String address, List<Cidr> overlayRanges) throws RemoteException, InterruptedException {
        int mtu = Math.min(host.outboundMtu(), host.mtuAt(address));
        BridgeRanges ranges = BridgeRanges.of(host, context);
        Optional<Cidr> hiddenRange = host.subnetsOn(NAME).stream()
                .flatMap(subnet -> ranges.hiddenBy(subnet).stream())
                .findFirst();
        Optional<String> subnetProblem = subnetProblem(ranges, hiddenRange);
        if (subnetProblem.isEmpty() && mtu >= USUAL_MTU) {
            return;
        }
        Optional<SwarmNetwork> existing = SwarmNetwork.local(engine, NAME);
        if (existing.isPresent()) {
            if (hiddenRange.isPresent()) {
                replaceOrWarn(existing.get(), hiddenRange.get(), freeSubnet(ranges, overlayRanges), mtu);
            }
        } else if (subnetProblem.isPresent()) {
            createOrWarn(subnetProblem.get(), freeSubnet(ranges, overlayRanges), mtu);
        } else {
            create(/* subnet= */ Optional.empty(), mtu);
        }
    }

    /** Returns why the engine cannot be left to choose the subnet, or empty if it can. */
    private Optional<String> subnetProblem(BridgeRanges ranges, Optional<Cidr> hiddenRange) {
        if (hiddenRange.isEmpty() && pools.without(host.onLinkRanges()).isEmpty()) {
            return Optional.of("the engine's address pools are used up");
        }
        return hiddenRange.or(() -> ranges.conflictWith(pools)).map(range -> "the host reaches " + range);
    }

    /** Moves a bridge that hides a range to the free subnet, if there is one and an earlier swarm left the bridge behind. */
    private void replaceOrWarn(SwarmNetwork bridge, Cidr hiddenRange, Optional<Cidr> freeSubnet, int mtu)
            throws RemoteException, InterruptedException {
        if (freeSubnet.isPresent() && isLeftOver(bridge)) {
            remove(bridge);
            create(freeSubnet, mtu);
            context.note("the host reaches " + hiddenRange + ", so " + NAME + " gets " + freeSubnet.get()
                    + ". It replaces the unused one of an earlier swarm");
        } else {
            context.warnNow(
                    NETWORK_PROBLEM,
                    "the existing " + NAME + " overlaps " + hiddenRange
                            + ", which the host cannot reach in full. `skep doctor` says how to move it");
        }
    }

    /** Creates the bridge in the free subnet. If there is none, the engine chooses the subnet, and only the MTU is fixed. */
    private void createOrWarn(String subnetProblem, Optional<Cidr> freeSubnet, int mtu)
            throws RemoteException, InterruptedException {
        if (freeSubnet.isPresent()) {
            create(freeSubnet, mtu);
            context.note(subnetProblem + ", so " + NAME + " gets " + freeSubnet.get());
            return;
        }
        context.warnNow(
                NETWORK_PROBLEM,
                "the host's routes and bridges leave no free subnet for " + NAME
                        + ". Set other default-address-pools in the engine block's options");
        if (mtu < USUAL_MTU) {
            create(/* subnet= */ Optional.empty(), mtu);
        }
    }

    /**
     * Returns a free subnet, preferably one that no overlay network uses. It comes from the engine's pools if they have
     * room, and otherwise from a spare range, because a node cannot run a task without this bridge.
     */
    private Optional<Cidr> freeSubnet(BridgeRanges ranges, List<Cidr> overlayRanges)
            throws RemoteException, InterruptedException {
        // A macvlan network has a subnet, but no route on the host.
        Stream<Cidr> networks = SwarmNetwork.listLocal(engine).stream().flatMap(SwarmNetwork::ipv4Subnets);
        List<Cidr> taken = Stream.concat(networks, host.usedRanges().stream()).toList();
        LocalPools free = ranges.choices(pools, taken);
        return Stream.concat(free.without(overlayRanges).subnets(), free.subnets())
                .findFirst();
    }

    /**
     * Returns whether the bridge is unused, and was created by the engine and not by a user. {@code docker network create}
     * sends an empty map of IPAM options and the engine sends none, so a bridge that has such a map is a user's.
     */
    private boolean isLeftOver(SwarmNetwork bridge) {
        JsonNode json = bridge.json();
        ObjectNode options = json.path("Options") instanceof ObjectNode set ? set.deepCopy() : EngineJson.object();
        options.remove(NetworkValidator.MTU_OPTION);
        return json.path("Containers").isEmpty()
                && bridge.labels().isEmpty()
                && options.equals(engineOptions())
                && !json.at("/IPAM/Options").isObject()
                && bridge.subnets().size() == 1
                && bridge.ipv4Subnets()
                        .anyMatch(subnet -> pools.handsOut(subnet) || LocalPools.DOCKER_DEFAULT.handsOut(subnet));
    }

    @WithoutEffect("no container is attached")
    private void remove(SwarmNetwork bridge) throws RemoteException, InterruptedException {
        engine.delete(bridge.apiPath());
    }

    private void create(Optional<Cidr> subnet, int mtu) throws RemoteException, InterruptedException {
        ObjectNode request =
                EngineJson.object().put("Name", NAME).put("Driver", "bridge").put("CheckDuplicate", true);
        request.set("Options", engineOptions());
        subnet.ifPresent(range -> request.putObject("IPAM")
                .put("Driver", "default")
                .putArray("Config")
                .addObject()
                .put("Subnet", range.toString())
                .put("Gateway", range.address(BigInteger.ONE)));
        engine.post(ApiPath.to("/networks/create"), OverlayMtu.limit(request, mtu));
        if (mtu < USUAL_MTU) {
            context.note(NAME + " gets the MTU of the host's link, " + mtu);
        }
    }

    private static ObjectNode engineOptions() {
        ObjectNode options = EngineJson.object();
        OPTIONS.keySet().stream().sorted().forEach(key -> options.put(key, OPTIONS.get(key)));
        return options;
    }
}
