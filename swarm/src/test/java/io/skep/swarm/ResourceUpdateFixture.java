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
import io.skep.plans.testing.FakePlanContext;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.fake.FakeSwarmContext;
import java.util.List;
import java.util.Optional;

/**
 * Takes one resource through successive topology changes. It refreshes, diffs and updates the resource in place, as the
 * planner would.
 */
public final class ResourceUpdateFixture {

    private final FakeSwarmContext context;
    private final ResourceType type;
    private final Address address;
    private Entries storedSpec;

    /** Creates a fixture for a resource that was already created from the given spec. */
    public ResourceUpdateFixture(FakeSwarmContext context, ResourceType type, Address address, Entries storedSpec) {
        this.context = context;
        this.type = type;
        this.address = address;
        this.storedSpec = storedSpec;
    }

    /** Returns the differences that a plan would show. */
    public List<Difference> differences(Entries desired) throws InterruptedException {
        RefreshTarget target =
                new RefreshTarget(address, Optional.of(desired), Optional.of(storedSpec), context.outputs(address));
        if (!(type.read(context, target) instanceof Observed.Present observed)) {
            throw new AssertionError(address + " does not exist");
        }
        context.addOutputs(address, observed.outputs());
        return new Differ(new SecretDigest(Fleet.OWNERSHIP.lineage()))
                .differences(type.schema(), desired, storedSpec, observed.values());
    }

    /** Returns the steps that update the resource to the given spec. */
    public List<Step> steps(Entries desired) throws InterruptedException {
        return type.updateSteps(
                new Change.Update(address, storedSpec, desired, differences(desired)), new FakePlanContext());
    }

    /** Plans and applies an update to the given spec. */
    public void apply(Entries desired) throws RemoteException, InterruptedException {
        context.run(steps(desired));
        storedSpec = desired;
    }
}
