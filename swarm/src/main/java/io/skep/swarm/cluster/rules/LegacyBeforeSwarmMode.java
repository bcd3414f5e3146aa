package io.skep.swarm.cluster.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.effect.Effect;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.cluster.InitSwarm;
import io.skep.swarm.cluster.legacy.LegacyOutputs;
import io.skep.swarm.cluster.legacy.LegacyRole;
import io.skep.swarm.cluster.legacy.LegacySpec;
import io.skep.swarm.cluster.legacy.LegacyType;
import io.skep.swarm.cluster.legacy.RemoveLegacyContainer;
import io.skep.swarm.manager.NodeEngine;
import io.skep.swarm.warning.ClusterWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Removes a legacy (Classic) swarm before swarm mode starts. The legacy managers are removed first, so that they
 * schedule no more containers, and then the agents. A host's legacy containers are removed before its engine changes
 * and before it becomes a node. Both kinds of swarm can run side by side, so this order is only preferred.
 *
 * <p>The rule also rejects a plan in which an engine still uses the legacy cluster store, which prevents swarm mode.
 */
public final class LegacyBeforeSwarmMode implements OrderRule {

    private static final List<String> STORE_OPTIONS =
            List.of("cluster-store", "cluster-advertise", "cluster-store-opts");

    @Override
    public Stage stage() {
        return Stage.PRECAUTIONS;
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        List<Node> managers = removalSteps(graph, LegacyRole.MANAGER);
        List<Node> agents = removalSteps(graph, LegacyRole.AGENT);
        managers.forEach(manager -> agents.forEach(agent -> graph.prefer(/* later= */ agent, /* earlier= */ manager)));
        List<Node> removals = new ArrayList<>(managers);
        removals.addAll(agents);
        for (Node removal : removals) {
            Address host = removal.step().address().host();
            graph.steps(host.engine()).forEach(later -> graph.prefer(later, removal));
            for (Node later : graph.steps()) {
                boolean entersSwarmMode =
                        (later.step() instanceof InitSwarm init && init.host().equals(host))
                                || (later.has(Effect.JoinsSwarm.class)
                                        && later.step().address().host().equals(host));
                if (entersSwarmMode) {
                    graph.prefer(later, removal);
                }
            }
        }
        List<Diagnostic> diagnostics = new ArrayList<>(checkClusterStores(context));
        diagnostics.addAll(checkRemoteAccess(context));
        return diagnostics;
    }

    /** Warns about hosts that join a legacy swarm although their engines are not configured for remote access. */
    private static List<Diagnostic> checkRemoteAccess(PlanContext context) {
        List<Diagnostic> diagnostics = new ArrayList<>();
        for (Address legacy : context.desiredAddresses(LegacyType.KIND)) {
            boolean tls =
                    LegacySpec.of(context.spec(legacy).orElse(Entries.NONE)).tls();
            boolean engineHasTls = desiredEngine(context, legacy).tls() instanceof Entries;
            if (tls && !engineHasTls && context.change(legacy) instanceof Change.Create) {
                Diagnostic hazard = ClusterWarnings.LEGACY_SWARM_WITHOUT_TLS
                        .about(
                                List.of(legacy, legacy.engine()),
                                legacy
                                        + context.location(legacy)
                                                .map(location -> " (" + location + ")")
                                                .orElse("")
                                        + " joins a legacy swarm, but " + legacy.engine()
                                        + " has no `tls` block.")
                        .withHint(
                                "Add engine { tls { listen = \"0.0.0.0:2376\" } }, unless TLS is configured outside skep.");
                // A member that the state has already is only repaired.
                diagnostics.add(context.isStored(legacy) ? hazard.withoutRefusal() : hazard);
            }
        }
        return diagnostics;
    }

    private static NodeEngine desiredEngine(PlanContext context, Address member) {
        return NodeEngine.of(context.spec(member.engine()).orElse(Entries.NONE));
    }

    private static List<Node> removalSteps(StepGraph graph, LegacyRole role) {
        return graph.steps().stream()
                .filter(node -> node.step() instanceof RemoveLegacyContainer removal && removal.role() == role)
                .toList();
    }

    private static List<Diagnostic> checkClusterStores(PlanContext context) {
        List<Diagnostic> diagnostics = new ArrayList<>();
        for (Address node : context.desiredAddresses(Kinds.NODE)) {
            Address engine = node.engine();
            Entries options = desiredEngine(context, node).options().known();
            List<String> configuredOptions = STORE_OPTIONS.stream()
                    .filter(name -> options.entries().containsKey(name))
                    .toList();
            if (!configuredOptions.isEmpty()) {
                diagnostics.add(configuredStoreError(node, engine, configuredOptions, context.location(engine)));
            } else if (!removesClusterStore(context, engine)) {
                observedClusterStore(context, node).ifPresent(store -> diagnostics.add(activeStoreError(node, store)));
            }
        }
        return diagnostics;
    }

    /** Returns whether the plan removes the cluster store from the engine's settings. */
    private static boolean removesClusterStore(PlanContext context, Address engine) {
        return switch (context.change(engine)) {
            case Change.Update update ->
                update.differences().stream()
                        .anyMatch(difference -> difference.path().contains("cluster-store"));
            case Change.Create _, Change.Replace _ -> true;
            case Change.NoOp _, Change.Delete _, Change.Forget _ -> false;
        };
    }

    private static Optional<String> observedClusterStore(PlanContext context, Address node) {
        return context.observed(node.as(LegacyType.KIND)) instanceof Observed.Present(Entries _, Entries outputs)
                ? Optional.of(LegacyOutputs.of(outputs).clusterStore()).filter(store -> !store.isEmpty())
                : Optional.empty();
    }

    private static Diagnostic configuredStoreError(
            Address node, Address engine, List<String> options, Optional<String> engineLocation) {
        return Diagnostic.error(
                        "Engine is incompatible with swarm mode",
                        node + " is configured as a swarm node, but the options of " + engine
                                + engineLocation
                                        .map(location -> " (" + location + ")")
                                        .orElse("") + " include " + String.join(", ", options)
                                + ". Swarm mode rejects these options, and Docker Engine 23.0 and later does not start with them.")
                .withHint("Remove these options. Swarm networks do not need an external key-value store.");
    }

    private static Diagnostic activeStoreError(Address node, String store) {
        return Diagnostic.error(
                        "Engine is incompatible with swarm mode",
                        node + " is configured as a swarm node, but its engine runs with --cluster-store=" + store
                                + ". Swarm mode rejects this option, and Docker Engine 23.0 and later does not start with it.")
                .withHint("docker-machine wrote the option to /etc/systemd/system/docker.service.d/10-machine.conf."
                        + " Remove --cluster-store, --cluster-advertise and --cluster-store-opt from that file, then run"
                        + " `systemctl daemon-reload && systemctl restart docker`.");
    }
}
