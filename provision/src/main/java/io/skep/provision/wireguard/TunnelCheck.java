package io.skep.provision.wireguard;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.provision.facts.TopologyFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Refuses tunnels that collide, and a change that would take its address from a node that stays in the swarm. */
public final class TunnelCheck implements OrderRule {

    @Override
    public Stage stage() {
        return Stage.CHECKS;
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        List<Diagnostic> errors = new ArrayList<>();
        for (Address tunnel : context.addresses(Kinds.WIREGUARD)) {
            if (DataPathTunnels.isOne(tunnel)) {
                continue;
            }
            if (context.change(tunnel).builds()) {
                findCollision(tunnel, context).ifPresent(errors::add);
            }
            MeshPeer before = TunnelAddresses.before(context, tunnel);
            if (!before.address().isEmpty()
                    && losesAddress(graph.steps(tunnel), before)
                    && carriesNode(before, context)) {
                errors.add(Diagnostic.error(
                                "A node would lose its tunnel address",
                                "The change to " + tunnel + " takes " + before.address() + " from " + before.device()
                                        + " on " + before.hostAddress().label() + ", whose node uses that address.")
                        .withHint("First give the node another advertise_addr or data_path_addr, and apply that."));
            }
        }
        return errors;
    }

    private static Optional<Diagnostic> findCollision(Address tunnel, PlanContext context) {
        TunnelSpec spec = TunnelSpec.of(context.spec(tunnel).orElseThrow());
        Optional<String> address = TunnelAddresses.planned(context, tunnel);
        if (address.isEmpty()) {
            return Optional.of(
                    Diagnostic.error("Subnet too small", spec.subnet() + " has no free address for " + tunnel + ".")
                            .withHint("Set a larger subnet that contains this one."));
        }
        for (Address other : context.addresses(Kinds.WIREGUARD)) {
            if (MeshPeers.arePeers(tunnel, other)) {
                MeshPeer peer = TunnelAddresses.before(context, other);
                if (peer.address().equals(address.get())
                        && !peer.publicKey()
                                .equals(TunnelAddresses.before(context, tunnel).publicKey())) {
                    return Optional.of(Diagnostic.error(
                                    "Tunnel address in use",
                                    tunnel + " would get " + address.get() + ", which " + other + " has.")
                            .withHint("Set another one in \"addresses\", or free this one in an earlier apply."));
                }
            } else if (!other.equals(tunnel)
                    && context.spec(other)
                            .filter(second -> collide(spec, TunnelSpec.of(second)))
                            .isPresent()) {
                return Optional.of(Diagnostic.error(
                                "Two WireGuard networks collide",
                                tunnel + " and " + other + " share an interface, a port or a subnet.")
                        .withHint("Give each its own."));
            }
        }
        return Optional.empty();
    }

    private static boolean collide(TunnelSpec one, TunnelSpec other) {
        return one.host().equals(other.host())
                && (one.device().equals(other.device())
                        || one.port() == other.port()
                        || (!other.isDataPath() && one.network().overlaps(other.network())));
    }

    private static boolean losesAddress(List<Node> steps, MeshPeer before) {
        return steps.stream()
                .map(Node::step)
                .anyMatch(step -> step instanceof LeaveMesh
                        || (step instanceof JoinMesh join
                                && !join.tunnelAddress().equals(before.address())));
    }

    private static boolean carriesNode(MeshPeer tunnel, PlanContext context) {
        Address host = tunnel.hostAddress();
        if (TunnelsAroundMembership.departs(host, context)
                || context.observed(host.node()) instanceof Observed.Absent) {
            return false;
        }
        TopologyFacts.SwarmNode node = TopologyFacts.SwarmNode.of(context.storedSpec(host.node()));
        Cidr address = Cidr.parseAddress(tunnel.address()).orElseThrow();
        return Stream.of(node.advertiseAddr(), node.dataPathAddr())
                .flatMap(configured -> configured.known().stream())
                .anyMatch(text -> text.equals(tunnel.device())
                        || Cidr.parseIpv4(text)
                                .filter(block -> block.contains(address))
                                .isPresent());
    }
}
