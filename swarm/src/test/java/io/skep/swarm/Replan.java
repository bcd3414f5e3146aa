package io.skep.swarm;

import io.skep.plans.core.diff.Differ;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.fake.FakePlanContext;
import io.skep.swarm.fake.FakeSwarmContext;
import java.util.List;
import java.util.Optional;

/**
 * Takes one resource through successive topology changes. It refreshes, diffs and updates the resource in place, as the
 * planner would.
 */
public final class Replan {

    private final FakeSwarmContext world;
    private final ResourceType type;
    private final Address address;
    private Entries recorded;

    /** Creates a fixture for a resource that was already created from the given spec. */
    public Replan(FakeSwarmContext world, ResourceType type, Address address, Entries recorded) {
        this.world = world;
        this.type = type;
        this.address = address;
        this.recorded = recorded;
    }

    /** Returns the differences that a plan would show. */
    public List<Difference> differences(Entries wanted) throws InterruptedException {
        RefreshTarget target = new RefreshTarget(address, Optional.of(wanted), Optional.of(recorded), world.outputs(address));
        if (!(type.look(world, target) instanceof Observed.Present seen)) {
            throw new AssertionError(address + " does not exist");
        }
        world.learned(address, seen.outputs());
        return new Differ(new SecretDigest(Fleet.OURS.lineage()))
                .differences(type.schema(), wanted, recorded, seen.values());
    }

    /** Returns the steps that update the resource to the given spec. */
    public List<Step> steps(Entries wanted) throws InterruptedException {
        return type.steps(new Change.Update(address, recorded, wanted, differences(wanted)), new FakePlanContext());
    }

    /** Plans and applies an update to the given spec. */
    public void to(Entries wanted) throws RemoteException, InterruptedException {
        world.run(steps(wanted));
        recorded = wanted;
    }
}
