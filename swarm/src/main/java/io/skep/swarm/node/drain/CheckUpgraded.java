package io.skep.swarm.node.drain;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.Durations;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.node.membership.OverlayProbe;
import io.skep.swarm.node.model.NodeDocument;
import io.skep.swarm.node.model.PreDrainSnapshot;
import io.skep.swarm.node.model.ReplicaStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks a node after an engine outage, before the upgrade moves on to the next node. Every task assigned to the node
 * must run, every service that had all its tasks must have them again, and overlay networking must work if it did
 * before. Fails if the engine was rolled back to its previous version; the node accepts tasks again by then.
 *
 * @param observe how long to wait before checking a second time, such as {@code 10s}; empty to check only once
 */
public record CheckUpgraded(Address address, String observe) implements Step {

    /** The engine output that explains why the engine was rolled back to its previous version. */
    static final String HELD_BACK = "held_back";

    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final String NEXT = ". The upgrade has stopped. Fix the problem, or revert the change in the" + " topology to roll back, then run `skep apply`";

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Check " + address.label() + " after its engine restart";
    }

    @Override
    public boolean interruptible() {
        return true;
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        String why =
                Values.textOf(world.outputs(address.as("engine")), HELD_BACK).orElse("");
        if (!why.isEmpty()) {
            throw new UserError(
                    why + ". The node accepts tasks again. The upgrade has stopped. Fix the cause, or set the" + " previous version in the topology, then run `skep apply`");
        }
        String id = NodeDocument.requiredId(world, address);
        settle(world, id);
        if (!observe.isEmpty()) {
            world.say("watching " + address.label() + " for " + observe);
            world.pause(Durations.parse(observe));
            settle(world, id);
        }
        if (overlayCarried(world)) {
            world.say(
                    OverlayProbe.from(world, address) == OverlayProbe.Outcome.CARRIED
                            ? "note: overlay traffic flows to and from " + address.label()
                            : "warning: no other node currently responds to " + address.label() + " over the overlay network");
        }
        return PreDrainSnapshot.nothing();
    }

    private void settle(ApplyContext world, String id) throws RemoteException, InterruptedException {
        try {
            world.poll(
                    LIMIT,
                    address.label() + ": the services did not recover",
                    () -> wrong(world, id).isEmpty() ? Optional.of(true) : Optional.empty());
        } catch (RemoteException late) {
            throw wrong(world, id)
                    .map(wrong -> new RemoteException(
                            "after the engine restart on " + address.label() + ", " + wrong + NEXT, false, late))
                    .orElse(late);
        }
    }

    private Optional<String> wrong(ApplyContext world, String id) throws RemoteException, InterruptedException {
        List<ObjectNode> here =
                Managers.once(world, manager -> manager.list(ApiPath.to("/tasks").filtered(Map.of("node", List.of(id)))));
        Optional<PreDrainSnapshot> before = PreDrainSnapshot.in(world.outputs(address));
        for (ObjectNode task : here) {
            boolean meant = task.path("DesiredState").asString("").equals("running")
                    && !lacked(before, task.path("ServiceID").asString(""));
            if (meant && !ReplicaStatus.runs(task)) {
                return Optional.of("a task on the node is " + ReplicaStatus.shown(task));
            }
        }
        if (overlayCarried(world) && OverlayProbe.from(world, address) == OverlayProbe.Outcome.CUT) {
            return Optional.of("no overlay traffic flows between it and the other nodes (run `skep doctor` to test their ports)");
        }
        return ReplicaWaiter.now(world).stream()
                .filter(ReplicaStatus::lacking)
                .filter(each -> !lacked(before, each.id()))
                .findFirst()
                .map(each -> "service " + each.shown());
    }

    private boolean overlayCarried(ApplyContext world) {
        return PreDrainSnapshot.in(world.outputs(address)).filter(PreDrainSnapshot::overlay).isPresent();
    }

    private static boolean lacked(Optional<PreDrainSnapshot> before, String service) {
        return before.filter(noted -> noted.lacked(service)).isPresent();
    }
}
