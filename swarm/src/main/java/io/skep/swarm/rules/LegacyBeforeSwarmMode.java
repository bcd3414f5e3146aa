package io.skep.swarm.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.cluster.InitSwarm;
import io.skep.swarm.legacy.LegacyRole;
import io.skep.swarm.legacy.LegacyType;
import io.skep.swarm.legacy.RemoveLegacyContainer;
import io.skep.swarm.node.membership.JoinNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A legacy swarm ends before swarm mode begins: its managers go first, so that nobody places anything any more, then its agents, and a host's
 * are gone before its engine is changed and before it is a node. Where an engine still has the key-value store of those days, swarm mode
 * cannot begin, which is said before anything is done.
 */
public final class LegacyBeforeSwarmMode implements OrderRule {

    private static final List<String> STORE_OPTIONS =
            List.of("cluster-store", "cluster-advertise", "cluster-store-opts");

    @Override
    public String name() {
        return "LegacyBeforeSwarmMode";
    }

    @Override
    public List<Diagnostic> order(StepGraph graph, PlanContext planned) {
        List<Node> managers = removals(graph, LegacyRole.MANAGER);
        List<Node> agents = removals(graph, LegacyRole.AGENT);
        managers.forEach(manager -> agents.forEach(agent -> Ordering.order(graph, manager, agent)));
        List<Node> removals = new ArrayList<>(managers);
        removals.addAll(agents);
        for (Node removal : removals) {
            Address host = removal.step().address().as("host");
            graph.steps(host.as("engine")).forEach(later -> Ordering.order(graph, removal, later));
            for (Node later : graph.steps()) {
                boolean begins =
                        (later.step() instanceof InitSwarm init && init.host().equals(host))
                                || (later.step() instanceof JoinNode join
                                        && join.address().as("host").equals(host));
                if (begins) {
                    Ordering.order(graph, removal, later);
                }
            }
        }
        List<Diagnostic> found = new ArrayList<>(stores(planned));
        found.addAll(unheard(planned));
        return found;
    }

    /** Hosts that come into a legacy swarm though nothing says that their engines are to be reached from outside. */
    private static List<Diagnostic> unheard(PlanContext planned) {
        List<Diagnostic> found = new ArrayList<>();
        for (Address legacy : planned.wanted(LegacyType.KIND)) {
            boolean tls = planned.spec(legacy)
                    .flatMap(spec -> Values.boolOf(spec, "tls"))
                    .orElse(true);
            boolean reached = planned.spec(legacy.as("engine"))
                    .filter(spec -> spec.get("tls") instanceof Entries)
                    .isPresent();
            if (tls && !reached && planned.change(legacy) instanceof Change.Create) {
                found.add(Diagnostic.error(
                                "An engine that nobody reaches",
                                legacy
                                        + planned.place(legacy)
                                                .map(at -> " (" + at + ")")
                                                .orElse("")
                                        + " is to be in a legacy swarm, and " + legacy.as("engine")
                                        + " has no block tls: nothing here gives it certificates or has it listen on a port.")
                        .withHint(
                                "Write engine { tls { listen = \"0.0.0.0:2376\" } }, unless somebody else sees to that.")
                        .asWarning());
            }
        }
        return found;
    }

    private static List<Node> removals(StepGraph graph, LegacyRole part) {
        return graph.steps().stream()
                .filter(node -> node.step() instanceof RemoveLegacyContainer removal && removal.kind() == part)
                .toList();
    }

    private static List<Diagnostic> stores(PlanContext planned) {
        List<Diagnostic> found = new ArrayList<>();
        for (Address node : planned.wanted("node")) {
            Address engine = node.as("engine");
            Entries options = planned.spec(engine)
                    .map(spec -> Values.entriesOf(spec, "options"))
                    .orElse(Entries.NONE);
            List<String> written = STORE_OPTIONS.stream()
                    .filter(name -> options.entries().containsKey(name))
                    .toList();
            if (!written.isEmpty()) {
                found.add(written(node, engine, written, planned.place(engine)));
            } else if (!goes(planned, engine)) {
                store(planned, node).ifPresent(store -> found.add(there(node, store)));
            }
        }
        return found;
    }

    /** Whether the plan takes the store out of the engine's settings. */
    private static boolean goes(PlanContext planned, Address engine) {
        return switch (planned.change(engine)) {
            case Change.Update update ->
                update.differences().stream().anyMatch(each -> each.path().contains("cluster-store"));
            case Change.Create _, Change.Replace _ -> true;
            case Change.NoOp _, Change.Delete _, Change.Forget _ -> false;
        };
    }

    private static Optional<String> store(PlanContext planned, Address node) {
        return planned.seen(node.as(LegacyType.KIND)) instanceof Observed.Present(Entries _, Entries outputs)
                ? Values.textOf(outputs, "cluster_store").filter(store -> !store.isEmpty())
                : Optional.empty();
    }

    private static Diagnostic written(Address node, Address engine, List<String> options, Optional<String> place) {
        return Diagnostic.error(
                        "An engine that cannot be in a swarm",
                        node + " is to be in the swarm, and the options of " + engine
                                + place.map(at -> " (" + at + ")").orElse("") + " have " + String.join(", ", options)
                                + ": swarm mode refuses them, and engines since 23.0 do not start with them.")
                .withHint("Take them out: networks of a swarm need no store of their own.");
    }

    private static Diagnostic there(Address node, String store) {
        return Diagnostic.error(
                        "An engine that cannot be in a swarm",
                        node + " is to be in the swarm, and the engine of its host runs with --cluster-store=" + store
                                + ": swarm mode refuses it, and engines since 23.0 do not start with it.")
                .withHint(
                        "docker-machine wrote it to /etc/systemd/system/docker.service.d/10-machine.conf. Take --cluster-store,"
                                + " --cluster-advertise and --cluster-store-opt out there, then type: systemctl daemon-reload &&"
                                + " systemctl restart docker");
    }
}
