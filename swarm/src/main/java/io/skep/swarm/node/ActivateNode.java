package io.skep.swarm.node;

import io.skep.plans.apply.Step;
import io.skep.plans.apply.World;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.cluster.Managers;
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
    public Entries run(World world) throws RemoteException, InterruptedException {
        String id = Memberships.requiredId(world, address);
        Clearance.leftBehind(world, id).fall(world);
        Clearance.set(world, id, "active");
        world.poll(
                LIMIT,
                address.label() + " will take tasks, but the managers do not show it as ready",
                () -> Optional.of(Managers.once(world, manager -> manager.object(Memberships.route(id))))
                        .filter(entry -> Memberships.state(entry).equals("ready")));
        return Noted.nothing().overlaidWith(Drained.not());
    }
}
