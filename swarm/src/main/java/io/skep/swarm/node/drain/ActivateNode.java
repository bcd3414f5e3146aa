package io.skep.swarm.node.drain;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.node.model.ManualDrain;
import io.skep.swarm.node.model.NodeDocument;
import io.skep.swarm.node.model.PreDrainSnapshot;
import java.time.Duration;
import java.util.Optional;

/** Has a node take tasks again, and waits until the managers show it as ready. What a drain that was broken off left behind goes. */
public record ActivateNode(Address address) implements Step {

    private static final Duration LIMIT = Duration.ofSeconds(90);

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Have " + address.label() + " take tasks";
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        String id = NodeDocument.requiredId(world, address);
        TaskEvacuation.leftBehind(world, id).fall(world);
        TaskEvacuation.set(world, id, "active");
        world.poll(
                LIMIT,
                address.label() + " will take tasks, but the managers do not show it as ready",
                () -> Optional.of(Managers.once(world, manager -> manager.object(NodeDocument.route(id))))
                        .filter(entry -> NodeDocument.state(entry).equals("ready")));
        return PreDrainSnapshot.nothing().overlaidWith(ManualDrain.not());
    }
}
