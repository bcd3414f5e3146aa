package io.skep.swarm.service.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.network.CreateNetwork;
import io.skep.swarm.network.NetworkSpec;
import io.skep.swarm.service.CreateService;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * Allows the ingress network to change only while no service publishes ports through it. The network is created before
 * the services that publish through it, and is changed only after all service removals.
 */
public final class ProtectIngress implements OrderRule {

    @Override
    public Stage stage() {
        return Stage.SWARM;
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        List<Node> ingressSteps = graph.steps().stream()
                .filter(node -> node.step().address().is(Kinds.NETWORK))
                .filter(node ->
                        createsOrDestroysIngress(context.change(node.step().address())))
                .toList();
        if (ingressSteps.isEmpty()) {
            return List.of();
        }
        List<Diagnostic> errors = new ArrayList<>();
        TreeSet<Address> networks = new TreeSet<>();
        ingressSteps.forEach(node -> networks.add(node.step().address()));
        for (Address service : context.desiredAddresses(Kinds.SERVICE)) {
            boolean isKept =
                    context.change(service) instanceof Change.NoOp || context.change(service) instanceof Change.Update;
            if (isKept
                    && context.observed(service) instanceof Observed.Present(Entries values, Entries _)
                    && publishesThroughIngress(values)) {
                errors.add(ingressInUseError(networks.first(), service));
            }
        }
        orderAroundIngress(graph, context, ingressSteps);
        return errors;
    }

    private static void orderAroundIngress(StepGraph graph, PlanContext context, List<Node> ingressSteps) {
        for (Node node : graph.steps()) {
            for (Node change : ingressSteps) {
                if (node.step() instanceof CreateService create
                        && publishesThroughIngress(create.spec())
                        && change.step() instanceof CreateNetwork) {
                    graph.require(/* later= */ node, /* earlier= */ change);
                } else if (node.removesService()
                        && holdsIngress(context, node.step().address())) {
                    graph.require(/* later= */ change, /* earlier= */ node);
                } else if (node.removesService()) {
                    graph.prefer(/* later= */ change, /* earlier= */ node);
                }
            }
        }
    }

    private static boolean holdsIngress(PlanContext context, Address service) {
        return context.observed(service) instanceof Observed.Present present
                && publishesThroughIngress(present.values());
    }

    private static boolean createsOrDestroysIngress(Change change) {
        return switch (change) {
            case Change.Create create -> isIngress(create.after());
            case Change.Replace replace -> isIngress(replace.after()) || isIngress(replace.before());
            case Change.Delete delete -> isIngress(delete.before());
            case Change.Update _, Change.NoOp _, Change.Forget _ -> false;
        };
    }

    static boolean isIngress(Entries network) {
        return NetworkSpec.of(network).ingress().is(true);
    }

    static boolean publishesThroughIngress(Entries service) {
        return !ServiceSpec.of(service).ingressPorts().isEmpty();
    }

    private static Diagnostic ingressInUseError(Address network, Address service) {
        return Diagnostic.error(
                        "The routing mesh is in use",
                        network + " is the ingress network and cannot be changed while " + service
                                + " publishes ports through it.")
                .withHint(
                        "Remove the service's ports or set mode = \"host\" on them, and apply. Then change the network and restore the ports.");
    }
}
