package io.skep.swarm.image.build;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.image.transfer.EngineLocation;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.HostEngines;

/** Removes every build of an image from its builder and from the nodes. */
record RemoveImage(Address address, Entries spec) implements ClusterStep, Step.Removal {
    @Override
    public String title() {
        return "Remove image " + address.dashedName();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        ImageSpec image = ImageSpec.of(spec);
        String repository = image.repository().orElseThrow();
        for (Address node : context.outputs(Kinds.NODE_IMAGES).keySet()) {
            if (context.reachability(node.host()).isSilent()) {
                context.note("the image stays on " + node.label() + ", which does not answer");
            } else if (!context.isBeingRemoved(node)) {
                new ImagePruner(context, HostEngines.api(context, node)).removeRepository(repository);
            }
        }
        EngineLocation builder = image.builder();
        if (builder.equals(EngineLocation.LOCAL)) {
            ImagePruner.removeLocalCopies(context, repository);
        } else if (builder.host()
                .filter(host -> context.observed(host.engine()) instanceof Observed.Present)
                .isPresent()) {
            new ImagePruner(context, builder.api(context)).removeRepository(repository);
        }
        return Entries.NONE;
    }
}
