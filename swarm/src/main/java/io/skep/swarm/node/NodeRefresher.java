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

/** Looks at a node from both sides: the entry that managers keep, and what the host itself says. */
final class NodeRefresher {

    private NodeRefresher() {}

    /** What the host itself says: its membership, that it has none for certain, or nothing. */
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
        // Managers may still count it as ready for some seconds after its engine started again.
        boolean locked = own instanceof Own.Says(Membership membership) && membership.locked();
        // Where autolock was turned off while it was away, the swarm has no key for it any more.
        boolean opens = locked && Autolock.isOn(manager.membership());
        boolean unasked = target.wanted()
                .filter(wanted -> !NodeDocument.mayBeLocked(wanted))
                .isPresent();
        if (opens && unasked && !NodeDocument.mayBeLocked(target.spec())) {
            return new Observed.Unreachable(ObjectNames.shown(target.address())
                    + " is locked, as autolock was turned on by hand; write autolock = true in the block swarm, and apply"
                    + " unlocks it");
        }
        boolean joined = locked ? opens : agrees(own, id, entry.get()) && !moved(window, target, own);
        return new Observed.Present(
                told(NodeDocument.seen(entry.get(), joined, locked, target), entry.get(), own),
                ManualDrain.kept(
                        target.outputs(), entry.get(), PreDrainSnapshot.kept(target.outputs(), NodeDocument.outputs(entry.get()))));
    }

    /** The managers have removed its entry. Where its host still takes itself for that node it has to leave before it can be another. */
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

    /** Whether the address that it tells the others is not its host's any more. */
    private static boolean moved(ReadContext window, RefreshTarget target, Own own) throws RemoteException, InterruptedException {
        return own instanceof Own.Says(Membership membership)
                && MovedAddress.is(window, target.address().as("host"), membership, target.spec());
    }

    /** Nothing is recorded: a join that was broken off is found by what the host says. */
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
            // A host that does not answer proves nothing.
            case Own.Silent _ -> true;
            // An engine that is just starting cannot tell yet, while the managers still hear of it.
            case Own.Says(Membership membership) ->
                membership.nodeId().equals(id)
                        || (membership.unaware() && NodeDocument.state(entry).equals("ready"));
        };
    }

    private static Observed foreign(Address node, Membership membership) {
        String trouble = membership.trouble().isEmpty() ? "" : ": " + membership.trouble();
        return new Observed.Foreign(ObjectNames.shown(node) + " is in a swarm that skep did not make (" + membership.state()
                + trouble + "); make it leave there (docker swarm leave --force) or take it out of the topology");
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
