package io.skep.swarm.node.drain;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hook.HookEvent;
import io.skep.plans.hook.Hooks;
import io.skep.plans.hook.RunHook;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.cluster.SwarmSpec;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.node.model.NodeDocument;
import io.skep.swarm.node.model.PreDrainSnapshot;
import io.skep.swarm.service.placement.Placement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Plans {@code skep drain}, {@code skep activate} and the drain before a host is shut down. An instance describes what
 * draining the nodes that the user selected would do to the services.
 *
 * @param nodes all nodes as the managers report them
 * @param selected the IDs of the selected nodes, by their addresses of kind {@code node}
 * @param refusalReasons the reasons why draining all selected nodes would leave a service short of tasks; empty if it would
 *     not
 * @param warnings warnings about the data that tasks would leave behind on the selected nodes
 */
public record DrainOperations(
        List<NodeView> nodes,
        SortedMap<Address, String> selected,
        List<String> refusalReasons,
        List<Diagnostic> warnings) {
    public DrainOperations {
        nodes = List.copyOf(nodes);
        refusalReasons = List.copyOf(refusalReasons);
        warnings = List.copyOf(warnings);
    }

    /** Reads the swarm to assess draining these hosts. Fails if no manager responds. */
    public static DrainOperations of(ReadContext context, Collection<Address> hosts)
            throws RemoteException, InterruptedException {
        EngineReader manager = Managers.require(context)
                .orElseThrow(() -> new UserError("There is no swarm, so there is no node to drain."))
                .engine();
        TreeMap<Address, String> selected = new TreeMap<>();
        for (Address host : hosts) {
            selected.put(
                    host.node(),
                    NodeDocument.storedId(context, host.node())
                            .orElseThrow(() -> new UserError(host.label() + " is not a node of the swarm.")));
        }
        List<NodeView> nodes = manager.nodes();
        List<DisplacedService> displaced = DisplacedService.findAll(manager, context, selected.values());
        List<NodeView> remaining = excluding(nodes, selected.values());
        List<String> refusalReasons = noOtherNodeReason(nodes, selected.values())
                .map(List::of)
                .orElseGet(() -> displaced.stream()
                        .flatMap(service ->
                                service
                                        .refusalReason(remaining)
                                        .or(() -> service.lossReason(selected.values()))
                                        .stream())
                        .toList());
        return new DrainOperations(
                nodes,
                selected,
                refusalReasons,
                displaced.stream()
                        .flatMap(service -> service.warning(context, remaining).stream())
                        .toList());
    }

    /** Returns which services start extra tasks during a drain, taken from the swarm's upgrade policy. */
    public static String surge(Entries swarmSpec) {
        return SwarmSpec.of(swarmSpec).upgrade().surge();
    }

    /**
     * Returns the selected nodes that do not have the given availability ({@code active} or {@code drain}), or whose
     * drain an earlier run left unfinished.
     */
    public List<Address> nodesToChange(String availability, ReadContext context) {
        return selected.entrySet().stream()
                .filter(selectedNode -> PreDrainSnapshot.fromOutputs(context.outputs(selectedNode.getKey()))
                                .isPresent()
                        || nodes.stream()
                                .filter(node -> node.id().equals(selectedNode.getValue()))
                                .noneMatch(node -> node.availability().equals(availability)))
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Returns the steps that drain the nodes one at a time.
     *
     * @param force whether to drain even if services end up short of tasks
     */
    public static List<Step> drainSteps(List<Address> nodes, String surge, boolean force) {
        List<Step> steps = new ArrayList<>();
        for (Address node : nodes) {
            steps.add(new SnapshotServices(node));
            steps.add(new DrainManually(node, surge, force ? DrainManually.ACCEPTED : DrainManually.REFUSED));
        }
        return steps;
    }

    /** Returns the steps that make the nodes accept tasks again. */
    public static List<Step> activateSteps(List<Address> nodes) {
        return nodes.stream().<Step>map(ActivateNode::new).toList();
    }

    /**
     * Returns an error message if no task could run without the given nodes, or empty if another node accepts tasks.
     */
    static Optional<String> noOtherNodeReason(List<NodeView> nodes, Collection<String> excludedIds) {
        return excluding(nodes, excludedIds).stream().noneMatch(Placement::isSchedulable)
                ? Optional.of("no other node accepts tasks. Activate one with `skep activate`, or add a node")
                : Optional.empty();
    }

    private static List<NodeView> excluding(List<NodeView> nodes, Collection<String> excludedIds) {
        return nodes.stream().filter(node -> !excludedIds.contains(node.id())).toList();
    }

    /** Returns the steps with the hooks that belong before each drain and after each activation. */
    public static List<Step> withHooks(List<Step> steps, Hooks hooks) {
        List<Step> all = new ArrayList<>();
        for (Step step : steps) {
            if (step instanceof DrainManually) {
                all.addAll(hooks.steps(HookEvent.BEFORE_DRAIN, step.address(), RunHook.AVAILABILITY));
            }
            all.add(step);
            if (step instanceof ActivateNode) {
                all.addAll(hooks.steps(HookEvent.AFTER_RETURN, step.address(), RunHook.AVAILABILITY));
            }
        }
        return all;
    }
}
