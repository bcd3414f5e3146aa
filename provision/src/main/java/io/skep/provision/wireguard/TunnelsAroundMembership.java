package io.skep.provision.wireguard;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Brings a host's tunnels up before its node joins the swarm or a new overlay needs them, and takes them down after it has left. */
public final class TunnelsAroundMembership implements OrderRule {

    @Override
    public Stage stage() {
        return Stage.SWARM;
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        Address swarm = Address.of(Kinds.SWARM, "cluster");
        List<Node> newTraffic = graph.steps().stream()
                .filter(node -> addsTraffic(node.step().address(), context))
                .toList();
        for (Node node : graph.steps()) {
            if (node.step() instanceof AwaitHandshakes await) {
                graph.preferAll(graph.steps(await.target().node()), node);
                if (context.change(swarm) instanceof Change.Create || context.change(swarm) instanceof Change.Replace) {
                    graph.preferAll(graph.steps(swarm), node);
                }
            } else if (node.step() instanceof RouteOverlays) {
                graph.preferAll(newTraffic, node);
            } else if (node.step() instanceof JoinMesh join && DataPathTunnels.isOne(join.address())) {
                // A node that joins again with another address needs the old one until it is drained.
                graph.steps(join.host().node()).stream()
                        .filter(Node::drainsForDeparture)
                        .forEach(drain -> graph.prefer(node, drain));
            } else if (node.step() instanceof LeaveMesh leave && departs(leave.host(), context)) {
                graph.steps(leave.host().node()).forEach(departure -> graph.prefer(node, departure));
            }
        }
        return List.of();
    }

    private static boolean addsTraffic(Address address, PlanContext context) {
        return address.is(Kinds.NETWORK)
                ? context.change(address).builds()
                : (address.is(Kinds.SWARM) || address.is(Kinds.NODE))
                        && context.change(address) instanceof Change.Create;
    }

    /** Returns whether a host's node leaves the swarm, for good or with its machine. */
    static boolean departs(Address host, PlanContext context) {
        return context.change(host) instanceof Change.Replace
                || !context.desiredAddresses(Kinds.NODE).contains(host.node());
    }

    /** A host that joins or leaves a mesh skips its silent peers. */
    @Override
    public Map<Address, String> skips(StepGraph graph, PlanContext context) {
        Map<Address, String> skipped = new TreeMap<>();
        for (Address tunnel : context.addresses(Kinds.WIREGUARD)) {
            MeshPeer peer = TunnelAddresses.before(context, tunnel);
            if (!peer.publicKey().isEmpty()
                    && context.awaitedHosts().contains(peer.hostAddress())
                    && !context.reachability(peer.hostAddress()).isLost()
                    && context.addresses(Kinds.WIREGUARD).stream()
                            .anyMatch(
                                    other -> MeshPeers.arePeers(tunnel, other) && changesPeer(context.change(other)))) {
                skipped.put(
                        tunnel, "its peers change, and " + peer.hostAddress().label() + " does not answer");
            }
        }
        return skipped;
    }

    private static boolean changesPeer(Change change) {
        return change instanceof Change.Update update
                ? update.differences().stream()
                        .anyMatch(difference -> !difference.path().equals(WireGuardType.STATUS))
                : !(change instanceof Change.NoOp);
    }
}
