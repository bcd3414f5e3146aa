package io.skep.swarm.node.drain;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hook.HookEvent;
import io.skep.plans.hook.Hooks;
import io.skep.plans.hook.RunHook;
import io.skep.plans.remote.NoAnswerException;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.cluster.SwarmSpec;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.NodeOutputs;
import io.skep.swarm.node.model.NodeDocument;
import io.skep.swarm.node.model.PreDrainSnapshot;
import io.skep.swarm.service.placement.Placement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Plans {@code skep drain}, {@code skep activate} and the drain before a host is shut down. An instance describes what
 * draining the nodes that the user selected would do to the services.
 *
 * @param nodes all nodes as the managers report them
 * @param selected the IDs of the selected nodes, by their addresses of kind {@code node}
 * @param silentManagers the IDs of the other managers whose hosts do not answer. They are tried only if a manager is
 *     selected.
 * @param refusalReasons the reasons why draining all selected nodes would leave a service short of tasks, or take a
 *     manager out of service that the swarm cannot spare
 * @param warnings warnings about the data that tasks would leave behind on the selected nodes
 */
public record DrainOperations(
        List<NodeView> nodes,
        SortedMap<Address, String> selected,
        Set<String> silentManagers,
        List<String> refusalReasons,
        List<Diagnostic> warnings) {
    public DrainOperations {
        nodes = List.copyOf(nodes);
        silentManagers = Set.copyOf(silentManagers);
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
        boolean selectsManager = countManagers(remaining) < countManagers(nodes);
        List<NodeView> silent = selectsManager ? findSilentManagers(context, remaining) : List.of();
        List<String> refusalReasons = noOtherNodeReason(nodes, selected.values())
                .or(() -> noSpareManagerReason(nodes, remaining, silent))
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
                silent.stream().map(NodeView::id).collect(Collectors.toSet()),
                refusalReasons,
                displaced.stream()
                        .flatMap(service -> service.warning(context, remaining).stream())
                        .toList());
    }

    /** The managers list a node as reachable for a while after its host has failed, so each host is tried. */
    private static List<NodeView> findSilentManagers(ReadContext context, List<NodeView> nodes)
            throws InterruptedException {
        List<NodeView> managers = nodes.stream().filter(NodeView::isManager).toList();
        List<Boolean> silent = FanOut.map(managers, manager -> isSilent(context, manager));
        return IntStream.range(0, managers.size())
                .filter(silent::get)
                .mapToObj(managers::get)
                .toList();
    }

    private static boolean isSilent(ReadContext context, NodeView manager) throws InterruptedException {
        Optional<Address> node = NodeOutputs.nodeWithId(context, manager.id());
        try {
            if (node.isPresent()) {
                context.connectReadOnly(node.get().host());
            }
            return false;
        } catch (RemoteException failure) {
            return NoAnswerException.isCauseOf(failure);
        }
    }

    private static Optional<String> noSpareManagerReason(
            List<NodeView> all, List<NodeView> remaining, List<NodeView> silent) {
        long inService = countManagers(remaining) - silent.size();
        if (silent.isEmpty() || inService > countManagers(all) / 2) {
            return Optional.empty();
        }
        String names = silent.stream().map(NodeView::displayName).collect(Collectors.joining(", "));
        return Optional.of("there is no answer from " + names + ", so only " + inService + " of " + countManagers(all)
                + " managers would stay in service");
    }

    private static long countManagers(List<NodeView> nodes) {
        return nodes.stream().filter(NodeView::isManager).count();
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
