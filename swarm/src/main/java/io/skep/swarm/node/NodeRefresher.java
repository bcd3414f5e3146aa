package io.skep.swarm.node;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.retry.RetryPolicy;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.manager.AbandonedSwarm;
import io.skep.swarm.manager.AdvertiseAddress;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.manager.NodeDocument;
import io.skep.swarm.manager.NodeOutputs;
import io.skep.swarm.manager.NodeSpec;
import io.skep.swarm.network.SwarmNetwork;
import io.skep.swarm.node.membership.FenceNode;
import io.skep.swarm.node.membership.GossipFence;
import io.skep.swarm.node.membership.RemoveBrokenJoin;
import io.skep.swarm.node.membership.StaleAddress;
import io.skep.swarm.node.model.ForeignSwarm;
import io.skep.swarm.node.model.FormerMember;
import io.skep.swarm.node.model.ManualDrain;
import io.skep.swarm.node.model.NodeIdentity;
import io.skep.swarm.node.model.PreDrainSnapshot;
import io.skep.swarm.node.model.StaleMember;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Refreshes a node from two sources: the managers' entry for it, and the host's own view of its membership.
 *
 * <p>Usually the two agree, and the node is present or absent. These are the special cases:
 *
 * <ul>
 *   <li>{@link AbandonedSwarm}: a destroy gave up the whole swarm and did not finish. The node is absent, whatever its
 *       host reports.
 *   <li>{@link FormerMember}: the swarm goes on without the host, for example after a recovery, but the host still
 *       considers itself a member. The node is present but not joined if the state has its ID, or if the node is in the
 *       state and its host is still a manager. Otherwise the node is absent.
 *   <li>Second swarm: former members have elected a leader of their own. Each such manager is reported as a former
 *       member with {@link NodeDocument#SECOND_SWARM} set.
 *   <li>{@link StaleMember}: the state no longer has the host's membership, and the managers that the host remembers
 *       have all left its old swarm. The node is absent, and a join makes the host leave first.
 *   <li>{@link ForeignSwarm}: the host is in a swarm that this state does not know. The node is foreign, so the user
 *       has to decide what happens to the host.
 * </ul>
 */
final class NodeRefresher {
    private NodeRefresher() {}

    /** The host's own view: it reported its membership, it certainly has no engine, or it did not respond. */
    private sealed interface LocalView {
        record Reported(Membership membership) implements LocalView {}

        record NoEngine() implements LocalView {}

        record Unreachable(String reason) implements LocalView {}
    }

    /**
     * Asks a member for its own view, and the manager that the refresh will try first for the swarm's lists. Nothing is concluded here:
     * the refresh chooses and confirms its manager once the engines have been read, and then finds these answers or asks another.
     */
    static void readAhead(ReadContext context, RefreshTarget target) throws RemoteException, InterruptedException {
        if (NodeOutputs.of(target.outputs()).nodeId().isEmpty()
                || AbandonedSwarm.stored(context).isPresent()) {
            return;
        }
        Address host = target.address().host();
        if (!Managers.isFirstCandidate(context, host)) {
            var _ = HostEngines.reader(context, host).info();
            return;
        }
        Optional<Managers.SearchResult.Reached> manager = Managers.reach(context, host);
        if (manager.isPresent()) {
            EngineReader engine = manager.get().engine();
            List<RetryPolicy.Probe<?, RemoteException>> lists =
                    context.outputs(Kinds.SERVICE).isEmpty()
                            ? List.of(engine::nodes)
                            : List.of(engine::nodes, () -> SwarmService.list(engine), () -> SwarmNetwork.list(engine));
            var _ = FanOut.map(lists, list -> (Object) list.run());
        }
    }

    static Observed refresh(ReadContext context, RefreshTarget target) throws InterruptedException {
        Address node = target.address();
        if (AbandonedSwarm.stored(context)
                .filter(swarm -> swarm.hosts().contains(node.host()))
                .isPresent()) {
            return new Observed.Absent();
        }
        LocalView localView = readLocalView(context, node);
        // A node whose ID is in the state is first read through the remembered manager, which saves a search among the
        // managers.
        Optional<String> storedId = NodeOutputs.of(target.outputs()).nodeId();
        Optional<Managers.SearchResult.Reached> remembered =
                storedId.isPresent() ? Managers.firstChoice(context) : Optional.empty();
        if (remembered.isPresent()) {
            try {
                return refreshStored(remembered.get(), context, target, storedId.orElseThrow(), localView);
            } catch (RemoteException _) {
                // Search again. If the error was not specific to this manager, the second read reports it.
                context.cache().invalidate(remembered.get());
            }
        }
        try {
            return switch (Managers.findForRefresh(context)) {
                case Managers.SearchResult.Reached reached ->
                    storedId.isPresent()
                            ? refreshStored(
                                    Managers.remember(context, reached), context, target, storedId.get(), localView)
                            : discover(context, reached, target, localView);
                case Managers.SearchResult.NoSwarm() -> observeWithoutSwarm(context, node, localView, storedId);
                // A host with no engine and no stored node ID cannot be a node, even if no manager can confirm that.
                case Managers.SearchResult.Unavailable unavailable ->
                    storedId.isEmpty() && localView instanceof LocalView.NoEngine
                            ? new Observed.Absent()
                            : unavailable.observed();
            };
        } catch (RemoteException e) {
            return new Observed.Unreachable(FailureMessage.of(e));
        }
    }

    /** Refreshes a node whose ID is in the state, by comparing the managers' entry with the host's own view. */
    private static Observed refreshStored(
            Managers.SearchResult.Reached manager,
            ReadContext context,
            RefreshTarget target,
            String id,
            LocalView localView)
            throws RemoteException, InterruptedException {
        Optional<NodeView> entry = manager.engine().findNode(id);
        if (entry.isEmpty()) {
            return observeRemoved(target, id, localView);
        }
        // Only the host can say that it is locked. The managers may list the node as ready for a few seconds after its
        // engine restarted.
        boolean locked = localView instanceof LocalView.Reported(Membership membership) && membership.isLocked();
        // If autolock was disabled while the node was down, the swarm no longer has a key for it.
        boolean unlockable = locked && manager.membership().cluster().isAutolocked();
        // desired() is what the topology says now, and spec() is what the last apply stored, if anything. A locked node
        // is an error only if neither spec manages autolock. So a plan that removes the autolock setting can still
        // unlock the node.
        boolean autolockUnmanaged = target.desired()
                .filter(desired -> !NodeDocument.mayBeLocked(desired))
                .isPresent();
        if (unlockable && autolockUnmanaged && !NodeDocument.mayBeLocked(target.spec())) {
            return new Observed.Unreachable(target.address().label()
                    + " is locked because autolock was enabled outside skep. Set autolock = true in the swarm block"
                    + " and run `skep apply` to unlock it");
        }
        // A locked engine does not report its node ID, so the IDs cannot be compared. If the swarm has an unlock key,
        // unlocking brings the node back, so the node counts as joined. Without a key, the host has to join again.
        boolean isMember = locked ? unlockable : isSameNode(localView, id, entry.get());
        boolean joined = isMember && !hasMoved(context, target, localView);
        Entries values = withStaleAddress(
                NodeDocument.observedValues(entry.get(), joined, locked, target), entry.get(), localView);
        values = withFence(values, entry.get(), localView, manager.engine());
        if (joined && localView instanceof LocalView.Reported(Membership membership) && membership.isOnlyManager()) {
            values = OnlyManagerAddress.observe(context, target, manager.engine(), membership, values);
        }
        return new Observed.Present(
                values,
                ManualDrain.carryOver(
                        target.outputs(),
                        entry.get(),
                        PreDrainSnapshot.carryOver(target.outputs(), NodeDocument.outputs(entry.get()))));
    }

    /**
     * Returns the observed state of a node whose entry the managers have removed. If its host still considers itself
     * that node, it must leave before it can join again.
     */
    private static Observed observeRemoved(RefreshTarget target, String id, LocalView localView) {
        return localView instanceof LocalView.Reported(Membership membership)
                        && membership.nodeId().equals(id)
                ? observeFormerMember(target, membership)
                : new Observed.Absent();
    }

    /** Reports a host that still considers itself a member as a worker that is present but not joined. */
    private static Observed observeFormerMember(RefreshTarget target, Membership membership) {
        // The managers have no entry for this host, so a placeholder stands in. Its role is worker even if the host
        // acts as a manager, because the host is no manager of this swarm.
        ObjectNode entry = EngineJson.object();
        entry.putObject("Spec").put("Role", NodeSpec.WORKER);
        Entries values =
                NodeDocument.observedValues(new NodeView(entry), /* joined= */ false, /* locked= */ false, target);
        boolean managesSecondSwarm = membership.isManager() && !membership.isLeaderless();
        return new Observed.Present(
                managesSecondSwarm ? values.with(NodeDocument.SECOND_SWARM, Values.bool(true)) : values,
                target.outputs().with("role", Values.text(NodeSpec.WORKER)));
    }

    /** A fence is a difference once the host answers again. Its pause is skep's own doing, and ends with it. */
    private static Entries withFence(Entries values, NodeView entry, LocalView localView, EngineReader manager)
            throws RemoteException, InterruptedException {
        Entries unpaused =
                FenceNode.isPausedByFence(entry) ? values.with("availability", Values.text("active")) : values;
        boolean isCutOff = FenceNode.isFenced(entry)
                || !GossipFence.leftOver(entry, manager).isEmpty();
        return (isCutOff && localView instanceof LocalView.Reported)
                ? unpaused.with(NodeDocument.FENCED, Values.bool(true))
                : unpaused;
    }

    private static Entries withStaleAddress(Entries values, NodeView entry, LocalView localView) {
        Optional<String> staleAddress = localView instanceof LocalView.Reported(Membership membership)
                ? StaleAddress.detect(entry, membership)
                : Optional.empty();
        return staleAddress
                .map(address -> values.with(NodeDocument.STALE_ADDRESS, Values.text(address)))
                .orElse(values);
    }

    /** Returns whether the host no longer has the address that the node advertises. */
    private static boolean hasMoved(ReadContext context, RefreshTarget target, LocalView localView)
            throws RemoteException, InterruptedException {
        return localView instanceof LocalView.Reported(Membership membership)
                && AdvertiseAddress.hasMoved(context, target.address().host(), membership, target.spec());
    }

    /** Refreshes a node whose ID is not in the state. An interrupted join is detected from the host's own view. */
    private static Observed discover(
            ReadContext context, Managers.SearchResult.Reached reached, RefreshTarget target, LocalView localView)
            throws RemoteException, InterruptedException {
        return switch (localView) {
            case LocalView.NoEngine() -> {
                // The node is in the state without an ID if a run was interrupted during its join. The managers may
                // still have an entry from that join. It is reported as a leftover, so that a destroy removes it.
                boolean joinStarted = target.stored().isPresent();
                boolean hasLeftovers = joinStarted
                        && !RemoveBrokenJoin.findOrphans(
                                        reached.engine(), context, target.address(), /* currentNodeId= */ "")
                                .isEmpty();
                yield hasLeftovers ? new Observed.Absent("its entry among the nodes") : new Observed.Absent();
            }
            case LocalView.Unreachable(String reason) -> new Observed.Unreachable(reason);
            case LocalView.Reported(Membership membership) -> {
                Optional<NodeIdentity> former = FormerMember.detect(context, target.address(), membership, reached);
                if (former.filter(NodeIdentity::isManager).isPresent()
                        && target.stored().isPresent()) {
                    yield observeFormerMember(target, membership);
                }
                // Suppose that a backup of host A was restored on host B. The state then gives A's node ID to B, and
                // keeps it for A only as former_node_id. If A still reports that ID and is not a former member, then A
                // and B are two names for one machine. The membership belongs to B, so A's node is absent.
                boolean hasFormerId =
                        NodeOutputs.of(target.outputs()).formerNodeId().equals(Optional.of(membership.nodeId()));
                if (former.isPresent() || hasFormerId || membership.isInactive() || membership.isJoinIncomplete()) {
                    yield new Observed.Absent();
                }
                Optional<NodeView> entry = membership.nodeId().isEmpty()
                        ? Optional.empty()
                        : reached.engine().findNode(membership.nodeId());
                Optional<String> clusterId = Optional.of(reached.membership().clusterId());
                if (entry.isPresent()) {
                    yield observeMember(entry.get(), target, localView);
                }
                yield StaleMember.isStale(context, membership, clusterId)
                        ? new Observed.Absent()
                        : ForeignSwarm.observe(context, target.address(), membership);
            }
        };
    }

    /** Refreshes a node when this state's swarm does not exist: it was never created, or all its managers are gone. */
    private static Observed observeWithoutSwarm(
            ReadContext context, Address node, LocalView localView, Optional<String> storedId)
            throws RemoteException, InterruptedException {
        return switch (localView) {
            case LocalView.NoEngine() -> new Observed.Absent();
            case LocalView.Unreachable(String reason) -> new Observed.Unreachable(reason);
            case LocalView.Reported(Membership membership) -> {
                // A host that still reports the stored node ID is left over from the swarm that is gone. The host is in
                // no foreign swarm, and its membership ended with the managers, so the node is absent.
                boolean isStoredNode =
                        storedId.filter(membership.nodeId()::equals).isPresent();
                yield membership.isInactive()
                                || membership.isJoinIncomplete()
                                || isStoredNode
                                || StaleMember.isStale(context, membership, Optional.empty())
                        ? new Observed.Absent()
                        : ForeignSwarm.observe(context, node, membership);
            }
        };
    }

    private static Observed observeMember(NodeView entry, RefreshTarget target, LocalView localView) {
        return new Observed.Present(
                withStaleAddress(
                        NodeDocument.observedValues(entry, /* joined= */ true, /* locked= */ false, target),
                        entry,
                        localView),
                NodeDocument.outputs(entry));
    }

    /** Returns whether the host may still be the node with this ID. */
    private static boolean isSameNode(LocalView localView, String id, NodeView entry) {
        return switch (localView) {
            case LocalView.NoEngine() -> false;
            // A host that does not respond proves nothing.
            case LocalView.Unreachable _ -> true;
            // An engine that is still starting cannot report its node ID, but the managers still list it as ready.
            case LocalView.Reported(Membership membership) ->
                membership.nodeId().equals(id) || (membership.isNodeIdUnknown() && entry.isReady());
        };
    }

    private static LocalView readLocalView(ReadContext context, Address node) throws InterruptedException {
        Observed host = context.observed(node.host());
        Observed engine = context.observed(node.engine());
        if (host instanceof Observed.Absent || engine instanceof Observed.Absent) {
            return new LocalView.NoEngine();
        }
        try {
            return new LocalView.Reported(Membership.of(HostEngines.reader(context, node)));
        } catch (RemoteException e) {
            return new LocalView.Unreachable(FailureMessage.of(e));
        }
    }
}
