package io.skep.swarm.cluster;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.graph.PlannedStep;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.failure.NextStep;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.resource.Reachability;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.NodeAddresses;
import io.skep.swarm.manager.NodeDocument;
import io.skep.swarm.manager.NodeOutputs;
import io.skep.swarm.manager.NodeSpec;
import io.skep.swarm.node.drain.DrainForUpgrade;
import io.skep.swarm.node.drain.DrainNode;
import io.skep.swarm.node.drain.TaskEvacuation;
import io.skep.swarm.node.membership.JoinNode;
import io.skep.swarm.node.membership.LeaveSwarm;
import io.skep.swarm.node.membership.UnlockNode;
import io.skep.swarm.node.model.ReplicaStatus;
import io.skep.swarm.service.RemoveService;
import io.skep.swarm.warning.ClusterWarnings;
import io.skep.swarm.warning.ServiceWarnings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Detects swarm steps that are certain to fail, so that the apply is refused before any node is drained. Changes
 * nothing.
 */
public final class SwarmPreflight {
    private static final Set<String> HOST_LEVEL_KINDS = Set.of(Kinds.HOST, Kinds.ENGINE);

    private final Plan plan;
    private final ReadContext context;
    private final Map<Address, Change> changes = new HashMap<>();

    private SwarmPreflight(Plan plan, ReadContext context) {
        this.plan = plan;
        this.context = context;
        plan.changes().forEach(change -> changes.put(change.address(), change));
    }

    /**
     * Runs the checks. Any error in the result, or a hazard that refuses, must stop the apply. A host that does not respond is not reported,
     * because the steps wait for it.
     */
    public static List<Diagnostic> check(Plan plan, ReadContext context) throws InterruptedException {
        SwarmPreflight preflight = new SwarmPreflight(plan, context);
        List<Diagnostic> diagnostics = new ArrayList<>(preflight.checkJoinAddresses());
        diagnostics.addAll(JoiningHostNetworks.check(plan, context));
        diagnostics.addAll(preflight.checkDrains());
        return diagnostics;
    }

    /**
     * Reports configured addresses that a joining host cannot resolve, or that two hosts would both advertise. Only
     * hosts that exist and that the plan leaves unchanged can be checked in advance.
     */
    private List<Diagnostic> checkJoinAddresses() throws InterruptedException {
        List<Diagnostic> errors = new ArrayList<>();
        Map<String, Address> advertised = new HashMap<>();
        for (JoinNode join : steps(JoinNode.class)) {
            Address host = join.address().host();
            Entries configured = NodeAddresses.addressAttributes(join.spec());
            if (!NodeSpec.of(configured).hasAddress()
                    || !(context.observed(host) instanceof Observed.Present)
                    || !(change(host) instanceof Change.NoOp)) {
                continue;
            }
            try {
                String address =
                        NodeAddresses.resolve(context, host, configured).advertise();
                Address other = advertised.putIfAbsent(address, host);
                if (other != null) {
                    errors.add(
                            Diagnostic.error(
                                            "Two nodes would advertise the same address",
                                            other.label() + " and " + host.label() + " would both advertise " + address
                                                    + ".")
                                    .withHint(
                                            "Set advertise_addr to an interface or a subnet, which each host resolves to its own address."));
                }
            } catch (RemoteException failure) {
                if (!failure.retryable() && !mayGetInterface(host)) {
                    errors.add(
                            Diagnostic.error(host.label() + " cannot join the swarm", FailureMessage.of(failure) + ".")
                                    .withHint("Correct the address in the host's swarm block."));
                }
            }
        }
        return errors;
    }

    /** Returns whether the plan has a host setting that may create the interface which the host still lacks. */
    private boolean mayGetInterface(Address host) {
        return plan.steps().stream()
                .map(PlannedStep::step)
                .filter(step ->
                        step.target().equals(host) && change(step.address()).builds())
                .anyMatch(step -> Kinds.mayAddInterface(step.address().kind()));
    }

    private List<Diagnostic> checkDrains() throws InterruptedException {
        TreeSet<Address> drained = new TreeSet<>();
        steps(DrainForUpgrade.class).forEach(step -> drained.add(step.address()));
        steps(DrainNode.class).forEach(step -> drained.add(step.address()));
        steps(LeaveSwarm.class).forEach(step -> drained.add(step.address()));
        if (drained.isEmpty() && steps(AbandonSwarm.class).isEmpty()) {
            return List.of();
        }
        return switch (Managers.find(context)) {
            case Managers.SearchResult.NoSwarm() -> List.of();
            case Managers.SearchResult.Unavailable unavailable -> checkUnavailableManagers(unavailable);
            case Managers.SearchResult.Reached reached -> {
                try {
                    yield change(Cluster.ADDRESS) instanceof Change.Delete
                            ? checkUnmanagedServices(reached.engine())
                            : checkLostTasks(reached.engine(), drained);
                } catch (RemoteException failure) {
                    Diagnostic unchecked = ClusterWarnings.SWARM_NOT_CHECKED.about(
                            Cluster.ADDRESS,
                            "The services could not be checked before the drain: " + FailureMessage.of(failure) + ".");
                    // The last manager looks for the services of others again before it leaves.
                    yield List.of(
                            change(Cluster.ADDRESS) instanceof Change.Delete ? unchecked.withoutRefusal() : unchecked);
                }
            }
        };
    }

    /**
     * Returns an error if no manager responds and none can be expected to respond during the apply.
     *
     * <p>There is no error if every manager's host is gone, or is stopped and about to be destroyed. There is also none
     * if the managers may come back: the plan unlocks one, an election is still under way, or the plan creates or
     * updates a host or an engine.
     */
    private List<Diagnostic> checkUnavailableManagers(Managers.SearchResult.Unavailable unavailable) {
        List<Address> managers =
                NodeOutputs.storedManagers(context).stream().map(Address::host).toList();
        List<Address> stopped = managers.stream()
                .filter(host -> context.reachability(host).isStopped())
                .toList();
        boolean allGoneOrBeingDestroyed = managers.stream()
                .allMatch(host -> context.observed(host) instanceof Observed.Absent
                        || (stopped.contains(host) && change(host) instanceof Change.Delete));
        boolean mayRecover = !steps(UnlockNode.class).isEmpty()
                || (unavailable
                                .leaderless()
                                .filter(swarm -> !swarm.hasLostQuorum())
                                .isPresent()
                        && stopped.isEmpty())
                || changes.values().stream()
                        .anyMatch(change ->
                                HOST_LEVEL_KINDS.contains(change.address().kind())
                                        && (change instanceof Change.Update || change instanceof Change.Create));
        if (allGoneOrBeingDestroyed || mayRecover) {
            return List.of();
        }
        NextStep forget = NextStep.manual(
                "If the hosts are lost for good, add -forget-unreachable to remove them from the state. Otherwise, continue.");
        boolean isLockedOut = managers.stream().map(context::reachability).anyMatch(Reachability::isLockedOut);
        List<NextStep> nextSteps = new ArrayList<>(isLockedOut ? List.of() : List.of(forget));
        nextSteps.addAll(stopped.isEmpty() ? unavailable.nextSteps() : List.of(NextStep.skep("start", "-all")));
        return List.of(Diagnostic.error("No manager can remove the nodes", unavailable.reason() + ".")
                .with(nextSteps));
    }

    private List<Diagnostic> checkUnmanagedServices(EngineReader manager) throws RemoteException, InterruptedException {
        List<String> unmanaged = new ArrayList<>(LeaveSwarm.unmanagedServices(context, manager));
        // A docker_service of the Docker provider is no obstacle if this plan destroys it, because that happens first.
        unmanaged.removeIf(name -> changes.values().stream()
                .anyMatch(change -> change instanceof Change.Delete delete
                        && delete.address().is("docker_service")
                        && delete.before().get("name").equals(Values.text(name))));
        return unmanaged.isEmpty()
                ? List.of()
                : List.of(Diagnostic.error(
                                "The swarm runs services that skep does not manage",
                                "Destroying the swarm would stop " + String.join(", ", unmanaged) + ".")
                        .withHint("Remove them first with `docker service rm`."));
    }

    /**
     * Reports the tasks that a drain would stop and that Swarm would not replace. That is an error for a node that
     * stays, and a hazard for a node that the plan removes. Services that the plan removes are skipped.
     */
    private List<Diagnostic> checkLostTasks(EngineReader manager, Collection<Address> drained)
            throws RemoteException, InterruptedException {
        // The only node of a swarm is never drained.
        if (context.outputs(Kinds.NODE).size() == 1) {
            return List.of();
        }
        Set<String> removed = steps(RemoveService.class).stream()
                .map(step -> ObjectNames.dockerName(step.address()))
                .collect(Collectors.toSet());
        List<Diagnostic> diagnostics = new ArrayList<>();
        for (ReplicaStatus service : ReplicaStatus.of(manager, context)) {
            for (Address node : removed.contains(service.name()) ? List.<Address>of() : drained) {
                NodeDocument.storedId(context, node).flatMap(service::lossOn).ifPresent(loss -> {
                    Diagnostic error =
                            Diagnostic.error("Draining " + node.label() + " would stop tasks permanently", loss + ".");
                    diagnostics.add(
                            change(node) instanceof Change.Delete
                                    ? lossByRemoval(node, service.name(), loss)
                                    : error.withHint(TaskEvacuation.LOSS_ADVICE + "."));
                });
            }
        }
        return diagnostics;
    }

    /** The tasks of a host that does not answer are gone already, and its removal is a repair. */
    private Diagnostic lossByRemoval(Address node, String serviceName, String loss) {
        Diagnostic hazard = ServiceWarnings.TASKS_NOT_RESCHEDULED.about(
                nodeAndService(node, serviceName), "This apply removes " + node.label() + ". " + loss + ".");
        return context.reachability(node.host()).engineAnswers() ? hazard : hazard.withoutRefusal();
    }

    private List<Address> nodeAndService(Address node, String serviceName) {
        Stream<Address> service = changes.keySet().stream()
                .filter(address -> address.is(Kinds.SERVICE)
                        && ObjectNames.dockerName(address).equals(serviceName));
        return Stream.concat(Stream.of(node), service).toList();
    }

    private Change change(Address address) {
        return changes.getOrDefault(address, new Change.NoOp(address));
    }

    private <S extends Step> List<S> steps(Class<S> type) {
        return plan.steps().stream()
                .map(PlannedStep::step)
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }
}
