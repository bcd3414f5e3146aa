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
 * The gate between one node whose engine was away and the next: every task that is meant to run on it runs, and every service has its tasks that had
 * them before, and overlays carry packets where they did. Fails where the engine had to be taken back to its former version; the node takes tasks again by then.
 *
 * @param observe how long that must stay so, {@code 10s}; empty for one look
 */
public record CheckUpgraded(Address address, String observe) implements Step {

    /** The output of an engine that says why it was taken back to the version before. */
    static final String HELD_BACK = "held_back";

    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final String NEXT = ". Nothing more is upgraded. Mend it, or write what was there before in the"
            + " topology to go back, and run skep apply";

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Check " + address.label() + " with its restarted engine";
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
                    why + ". The node takes tasks again. Nothing more is upgraded. Mend the cause, or write the"
                            + " version from before in the topology, and run skep apply");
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
                            ? "note: overlays carry packets to and from " + address.label()
                            : "warning: no other node answers " + address.label() + " through an overlay just now");
        }
        return PreDrainSnapshot.nothing();
    }

    private void settle(ApplyContext world, String id) throws RemoteException, InterruptedException {
        try {
            world.poll(
                    LIMIT,
                    address.label() + ": the services are not what they were",
                    () -> wrong(world, id).isEmpty() ? Optional.of(true) : Optional.empty());
        } catch (RemoteException late) {
            throw wrong(world, id)
                    .map(wrong -> new RemoteException(
                            address.label() + " had its engine restarted, and then " + wrong + NEXT, false, late))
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
                return Optional.of("a task on it is " + ReplicaStatus.shown(task));
            }
        }
        if (overlayCarried(world) && OverlayProbe.from(world, address) == OverlayProbe.Outcome.CUT) {
            return Optional.of("overlays carry nothing between it and the other nodes (skep doctor tries their ports)");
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
