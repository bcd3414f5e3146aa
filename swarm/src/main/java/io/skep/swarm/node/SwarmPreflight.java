package io.skep.swarm.node;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlannedStep;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.ErrorText;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.NodeAddresses;
import io.skep.swarm.node.drain.DrainForUpgrade;
import io.skep.swarm.node.drain.DrainNode;
import io.skep.swarm.node.drain.TaskEvacuation;
import io.skep.swarm.node.membership.JoinNode;
import io.skep.swarm.node.membership.UnlockNode;
import io.skep.swarm.node.model.NodeDocument;
import io.skep.swarm.node.model.ReplicaStatus;
import io.skep.swarm.service.RemoveService;
import io.skep.swarm.service.ServiceType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Finds what would certainly fail in a plan's swarm steps, before any node is drained (guarantee 14). Changes nothing. */
public final class SwarmPreflight {
    private static final Set<String> ON_HOSTS = Set.of("host", "engine");

    private final Plan plan;
    private final ReadContext window;
    private final Map<Address, Change> changes = new HashMap<>();

    private SwarmPreflight(Plan plan, ReadContext window) {
        this.plan = plan;
        this.window = window;
        plan.changes().forEach(change -> changes.put(change.address(), change));
    }

    /**
     * Runs the checks. Any error in the result must stop the apply. A host that does not respond is left to the steps,
     * which wait for it.
     */
    public static List<Diagnostic> check(Plan plan, ReadContext window) throws InterruptedException {
        SwarmPreflight preflight = new SwarmPreflight(plan, window);
        List<Diagnostic> found = new ArrayList<>(preflight.joinAddresses());
        found.addAll(preflight.drains());
        return found;
    }

    private List<Diagnostic> joinAddresses() throws InterruptedException {
        List<Diagnostic> errors = new ArrayList<>();
        Map<String, Address> advertised = new HashMap<>();
        for (JoinNode join : steps(JoinNode.class)) {
            Address host = join.address().as("host");
            Entries asked = NodeAddresses.asked(join.spec());
            boolean named = asked.entries().keySet().stream()
                    .anyMatch(key -> Values.textOf(asked, key).isPresent());
            if (!named || !(window.seen(host) instanceof Observed.Present) || !(change(host) instanceof Change.NoOp)) {
                continue;
            }
            try {
                String address = NodeAddresses.find(window, host, asked).advertise();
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
                if (!failure.retryable()) {
                    errors.add(Diagnostic.error(host.label() + " cannot join the swarm", ErrorText.of(failure) + ".")
                            .withHint("Correct the address in the host's swarm block."));
                }
            }
        }
        return errors;
    }

    private List<Diagnostic> drains() throws InterruptedException {
        TreeSet<Address> drained = new TreeSet<>();
        steps(DrainForUpgrade.class).forEach(step -> drained.add(step.address()));
        steps(DrainNode.class).forEach(step -> drained.add(step.address()));
        if (drained.isEmpty()) {
            return List.of();
        }
        return switch (Managers.find(window)) {
            case Managers.Found.Gone() -> List.of();
            case Managers.Found.Silent silent -> withoutManager(silent);
            case Managers.Found.Reached reached -> {
                try {
                    yield change(Cluster.ADDRESS) instanceof Change.Delete
                            ? unmanagedServices(reached.engine())
                            : lostTasks(reached.engine(), drained);
                } catch (RemoteException failure) {
                    yield List.of(Diagnostic.warning(
                            "The services could not be checked before the drain", ErrorText.of(failure) + "."));
                }
            }
        };
    }

    /**
     * Returns an error if no manager can be expected to respond. A plan that changes a host or an engine may itself
     * bring the managers back, and an election ends on its own.
     */
    private List<Diagnostic> withoutManager(Managers.Found.Silent silent) {
        List<Address> managers = window.having("node", "role", NodeDocument.MANAGER).stream()
                .map(node -> node.as("host"))
                .toList();
        List<Address> stopped =
                managers.stream().filter(host -> window.seen(host).stopped()).toList();
        boolean destroyedWhileOff = managers.stream()
                .allMatch(host -> window.seen(host) instanceof Observed.Absent
                        || (stopped.contains(host) && change(host) instanceof Change.Delete));
        boolean mayRecover = !steps(UnlockNode.class).isEmpty()
                || (silent.headless().isPresent() && stopped.isEmpty())
                || changes.values().stream()
                        .anyMatch(change -> ON_HOSTS.contains(change.address().kind())
                                && (change instanceof Change.Update || change instanceof Change.Create));
        if (destroyedWhileOff || mayRecover) {
            return List.of();
        }
        String repair = stopped.isEmpty() ? "Bring a manager back online" : "Start the managers with `skep start -all`";
        return List.of(Diagnostic.error("No manager can remove the nodes", silent.why() + ".")
                .withHint(repair + ", or add -forget-unreachable to remove unreachable resources from the state."));
    }

    private List<Diagnostic> unmanagedServices(EngineReader manager) throws RemoteException, InterruptedException {
        List<String> unmanaged = manager.list(ApiPath.to("/services")).stream()
                .filter(service -> !ServiceType.ours(window, service))
                .map(service -> service.path("Spec").path("Name").asString("?"))
                .toList();
        return unmanaged.isEmpty()
                ? List.of()
                : List.of(Diagnostic.error(
                                "The swarm runs services that skep does not manage",
                                "Destroying the swarm would stop " + String.join(", ", unmanaged) + ".")
                        .withHint("Remove them first with `docker service rm`."));
    }

    private List<Diagnostic> lostTasks(EngineReader manager, Collection<Address> drained)
            throws RemoteException, InterruptedException {
        // The only node is never drained.
        if (window.outputs("node").size() == 1) {
            return List.of();
        }
        Set<String> removed = steps(RemoveService.class).stream()
                .map(step -> ObjectNames.docker(step.address()))
                .collect(Collectors.toSet());
        List<Diagnostic> found = new ArrayList<>();
        for (ReplicaStatus service : ReplicaStatus.of(manager, window)) {
            for (Address node : removed.contains(service.name()) ? List.<Address>of() : drained) {
                NodeDocument.recordedId(window, node).flatMap(service::lossOn).ifPresent(loss -> {
                    Diagnostic error =
                            Diagnostic.error("Draining " + node.label() + " would stop tasks permanently", loss + ".");
                    found.add(
                            change(node) instanceof Change.Delete
                                    ? error.asWarning()
                                    : error.withHint(TaskEvacuation.LOSS_ADVICE + "."));
                });
            }
        }
        return found;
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
