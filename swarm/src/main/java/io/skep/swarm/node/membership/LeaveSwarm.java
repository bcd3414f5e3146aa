package io.skep.swarm.node.membership;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.manager.NodeDocument;
import io.skep.swarm.node.model.FormerMember;
import io.skep.swarm.node.model.Quorum;
import io.skep.swarm.node.model.SwarmExit;
import io.skep.swarm.service.ServiceType;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Makes a host leave the swarm. A host that stays unreachable is skipped, and its node entry is removed anyway. When
 * the swarm is dissolved, the last manager is forced to leave, unless the swarm still runs services that skep neither
 * created nor imported.
 *
 * @param swarmFate whether the swarm stays or ends, as in {@link DemoteNode}
 */
public record LeaveSwarm(
        Address address, @JsonProperty("swarm") String swarmFate) implements ClusterStep.OnHost {

    private static final Duration DEMOTION_TIMEOUT = Duration.ofSeconds(60);

    @Override
    public String title() {
        return "Make " + address.label() + " leave the swarm";
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(new Effect.EndsMembership(address));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        Optional<Membership> before = Membership.beforeLeaving(context, host());
        if (before.isEmpty() || before.get().isInactive()) {
            return Entries.NONE;
        }
        // A recovery or a restore may have continued the swarm without this host. FormerMember.leave then saves the
        // host's Raft log, makes the host leave, and returns true.
        boolean mayHaveRaftLog = before.get().isManager() || !before.get().isActive();
        if (mayHaveRaftLog && FormerMember.leave(context, address, before.get())) {
            return Entries.NONE;
        }
        // The host may have joined again outside skep. Only the node that the state knows is made to leave.
        Optional<String> storedId = NodeDocument.storedId(context, address);
        boolean idDiffers = storedId.filter(before.get().nodeId()::equals).isEmpty();
        boolean mayBeSameNode = before.get().isNodeIdUnknown() && storedId.isPresent() && isOutOfContact(context);
        if (idDiffers && !mayBeSameNode) {
            context.progress(address.label() + " is now a different node, so it is left unchanged");
            return Entries.NONE;
        }
        EngineApi engine = HostEngines.api(context, address);
        Membership membership = before.get();
        boolean demoted = membership.isManager() && isDemoted(context, storedId.get());
        // A manager that is cut off from the leader, for example by a new address, may never learn of its demotion.
        if (demoted && !membership.isLeaderless()) {
            membership = context.poll(
                    DEMOTION_TIMEOUT,
                    address.label() + ": the demoted node did not stop acting as a manager",
                    () -> Membership.of(engine),
                    current -> !current.isManager(),
                    Membership::describe);
        }
        if (membership.isManager() && !demoted) {
            checkLastManagerMayLeave(context, engine, storedId.get());
        }
        removeFences(context);
        boolean force = membership.isManager() || !membership.isActive();
        SwarmExit.leave(context, engine, storedId.get(), force);
        return Entries.NONE;
    }

    private void removeFences(ApplyContext context) throws RemoteException, InterruptedException {
        Optional<NodeView> node = NodeDocument.findEntry(context, address);
        if (node.isPresent()) {
            GossipFence.removeAll(context, host(), node.get());
        }
    }

    /**
     * Returns whether the managers have lost contact with the node, in which case a host that cannot report its node ID
     * may be that node.
     */
    private boolean isOutOfContact(ApplyContext context) throws RemoteException, InterruptedException {
        return NodeDocument.findEntry(context, address)
                .filter(NodeView::isReady)
                .isEmpty();
    }

    /**
     * Returns whether the managers list the node as a worker. The node itself learns of its demotion a few seconds
     * later.
     */
    private static boolean isDemoted(ApplyContext context, String id) throws RemoteException, InterruptedException {
        return Managers.execute(context, manager -> manager.findNode(id))
                .filter(NodeView::isWorker)
                .isPresent();
    }

    private void checkLastManagerMayLeave(ApplyContext context, EngineApi engine, String id)
            throws RemoteException, InterruptedException {
        Quorum quorum = Quorum.of(engine.nodes(), id);
        if (swarmFate.equals(DemoteNode.SWARM_STAYS) || quorum.remaining() > 0) {
            throw new RemoteException(
                    "The manager " + address.label() + " cannot leave the swarm before it is demoted",
                    /* retryable= */ false);
        }
        requireOnlyManagedServices(context, engine);
    }

    /** Fails if the swarm runs services that keep it from being dissolved. */
    public static void requireOnlyManagedServices(ReadContext context, EngineReader engine)
            throws RemoteException, InterruptedException {
        List<String> unmanaged = unmanagedServices(context, engine);
        if (!unmanaged.isEmpty()) {
            throw new RemoteException(
                    "Cannot dissolve the swarm on " + engine.host() + ": it runs services that skep does not manage: "
                            + String.join(", ", unmanaged) + ". Remove them first with `docker service rm`",
                    /* retryable= */ false);
        }
    }

    /** Returns the names of the services that keep the swarm from being dissolved. */
    public static List<String> unmanagedServices(ReadContext context, EngineReader manager)
            throws RemoteException, InterruptedException {
        return SwarmService.list(manager).stream()
                .filter(service -> !ServiceType.isManaged(context, service))
                .map(SwarmService::name)
                .toList();
    }
}
