package io.skep.swarm.node;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.ErrorText;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.manager.Autolock;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.manager.MovedAddress;
import io.skep.swarm.manager.StaleMember;
import io.skep.swarm.node.membership.RemoveBrokenJoin;
import io.skep.swarm.node.membership.StaleAddress;
import io.skep.swarm.node.model.ManualDrain;
import io.skep.swarm.node.model.NodeDocument;
import io.skep.swarm.node.model.PreDrainSnapshot;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Refreshes a node from two sources: the managers' entry for it, and the host's own view of its membership. */
final class NodeRefresher {

    private NodeRefresher() {}

    /** The host's own view: it reported its membership, it certainly has no engine, or it did not respond. */
    private sealed interface Own {
        record Says(Membership membership) implements Own {}

        record NoEngine() implements Own {}

        record Silent(String why) implements Own {}
    }

    static Observed look(ReadContext window, RefreshTarget target) throws InterruptedException {
        Address node = target.address();
        Own own = ask(window, node);
        Optional<String> recorded = NodeDocument.id(target.outputs());
        return switch (Managers.find(window)) {
            case Managers.Found.Reached reached -> {
                try {
                    yield recorded.isPresent()
                            ? known(reached, window, target, recorded.get(), own)
                            : unknown(window, reached, target, own);
                } catch (RemoteException error) {
                    yield new Observed.Unreachable(ErrorText.of(error));
                }
            }
            case Managers.Found.Gone() -> withoutSwarm(window, node, own, recorded);
            case Managers.Found.Silent(String why, var _) ->
                recorded.isEmpty() && own instanceof Own.NoEngine ? new Observed.Absent() : new Observed.Unreachable(why);
        };
    }

    private static Observed known(Managers.Found.Reached manager, ReadContext window, RefreshTarget target, String id, Own own)
            throws RemoteException, InterruptedException {
        Optional<ObjectNode> entry = manager.engine().find(NodeDocument.route(id));
        if (entry.isEmpty()) {
            return removed(target, id, own);
        }
        // The managers may still list it as ready for a few seconds after its engine restarted.
        boolean locked = own instanceof Own.Says(Membership membership) && membership.locked();
        // If autolock was disabled while the node was down, the swarm no longer has a key for it.
        boolean opens = locked && Autolock.isOn(manager.membership());
        boolean unasked = target.wanted()
                .filter(wanted -> !NodeDocument.mayBeLocked(wanted))
                .isPresent();
        if (opens && unasked && !NodeDocument.mayBeLocked(target.spec())) {
            return new Observed.Unreachable(ObjectNames.shown(target.address()) + " is locked because autolock was enabled outside skep. Set autolock = true in the swarm block" + " and run `skep apply` to unlock it");
        }
        boolean joined = locked ? opens : agrees(own, id, entry.get()) && !moved(window, target, own);
        return new Observed.Present(
                told(NodeDocument.seen(entry.get(), joined, locked, target), entry.get(), own),
                ManualDrain.kept(
                        target.outputs(), entry.get(), PreDrainSnapshot.kept(target.outputs(), NodeDocument.outputs(entry.get()))));
    }

    /**
     * Returns the observed state of a node whose entry the managers have removed. If its host still considers itself
     * that node, it must leave before it can join again.
     */
    private static Observed removed(RefreshTarget target, String id, Own own) {
        boolean left = own instanceof Own.Says(Membership membership)
                && membership.nodeId().equals(id);
        if (!left) {
            return new Observed.Absent();
        }
        ObjectNode entry = EngineJson.object();
        entry.putObject("Spec").put("Role", "worker");
        return new Observed.Present(
                NodeDocument.seen(entry, false, false, target), target.outputs().with("role", Values.text("worker")));
    }

    private static Entries told(Entries values, ObjectNode entry, Own own) {
        Optional<String> former =
                own instanceof Own.Says(Membership membership) ? StaleAddress.of(entry, membership) : Optional.empty();
        return former.map(told -> values.with(NodeDocument.FORMER_ADDRESS, Values.text(told)))
                .orElse(values);
    }

    /** Returns whether the host no longer has the address that the node advertises. */
    private static boolean moved(ReadContext window, RefreshTarget target, Own own) throws RemoteException, InterruptedException {
        return own instanceof Own.Says(Membership membership)
                && MovedAddress.is(window, target.address().as("host"), membership, target.spec());
    }

    /** Refreshes a node whose ID is not in the state. An interrupted join is detected from the host's own view. */
    private static Observed unknown(ReadContext window, Managers.Found.Reached reached, RefreshTarget target, Own own)
            throws RemoteException, InterruptedException {
        return switch (own) {
            case Own.NoEngine() -> {
                boolean begun = target.recorded().isPresent();
                boolean left = begun
                        && !RemoveBrokenJoin.left(reached.engine(), window, target.address(), "")
                                .isEmpty();
                yield left ? new Observed.Absent("its entry among the nodes") : new Observed.Absent();
            }
            case Own.Silent(String why) -> new Observed.Unreachable(why);
            case Own.Says(Membership membership) -> {
                if (membership.inactive() || membership.brokenOff()) {
                    yield new Observed.Absent();
                }
                Optional<ObjectNode> entry = membership.nodeId().isEmpty()
                        ? Optional.empty()
                        : reached.engine().find(NodeDocument.route(membership.nodeId()));
                Optional<String> ours = Optional.of(reached.membership().clusterId());
                if (entry.isPresent()) {
                    yield present(entry.get(), target, own);
                }
                yield StaleMember.is(window, membership, ours) ? new Observed.Absent() : foreign(target.address(), membership);
            }
        };
    }

    private static Observed withoutSwarm(ReadContext window, Address node, Own own, Optional<String> recorded)
            throws InterruptedException {
        return switch (own) {
            case Own.NoEngine() -> new Observed.Absent();
            case Own.Silent(String why) -> new Observed.Unreachable(why);
            case Own.Says(Membership membership) -> {
                boolean ours = recorded.filter(membership.nodeId()::equals).isPresent();
                yield membership.inactive()
                                || membership.brokenOff()
                                || ours
                                || StaleMember.is(window, membership, Optional.empty())
                        ? new Observed.Absent()
                        : foreign(node, membership);
            }
        };
    }

    private static Observed present(ObjectNode entry, RefreshTarget target, Own own) {
        return new Observed.Present(
                told(NodeDocument.seen(entry, true, false, target), entry, own), NodeDocument.outputs(entry));
    }

    private static boolean agrees(Own own, String id, ObjectNode entry) {
        return switch (own) {
            case Own.NoEngine() -> false;
            // A host that does not respond proves nothing.
            case Own.Silent _ -> true;
            // An engine that is still starting cannot report its node ID, but the managers still list it as ready.
            case Own.Says(Membership membership) ->
                membership.nodeId().equals(id)
                        || (membership.unaware() && NodeDocument.state(entry).equals("ready"));
        };
    }

    private static Observed foreign(Address node, Membership membership) {
        String trouble = membership.trouble().isEmpty() ? "" : ": " + membership.trouble();
        return new Observed.Foreign(ObjectNames.shown(node) + " is in a swarm that skep did not create (" + membership.state() + trouble + "). Run `docker swarm leave --force` on the host, or remove the host from the topology");
    }

    private static Own ask(ReadContext window, Address node) throws InterruptedException {
        Observed host = window.seen(node.as("host"));
        Observed engine = window.seen(node.as("engine"));
        if (host instanceof Observed.Absent || engine instanceof Observed.Absent) {
            return new Own.NoEngine();
        }
        try {
            return new Own.Says(Membership.of(HostEngines.look(window, node)));
        } catch (RemoteException error) {
            return new Own.Silent(ErrorText.of(error));
        }
    }
}
