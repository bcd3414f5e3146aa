package io.skep.swarm.build;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.build.transfer.EngineLocation;
import io.skep.swarm.document.ErrorText;
import io.skep.swarm.manager.HostEngines;

/** Removes every build of an image from its builder and from the nodes. */
record RemoveImage(Address address, Entries spec) implements Step {
    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Remove image " + address.dashedName();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        ImageSpec image = ImageSpec.of(spec);
        String repository = image.repository().orElseThrow();
        for (Address node : context.outputs(NodeImagesType.KIND).keySet()) {
            if (!context.isBeingRemoved(node)) {
                new ImagePruner(context, HostEngines.api(context, node)).removeRepository(repository);
            }
        }
        EngineLocation builder = image.builder();
        if (builder.equals(EngineLocation.LOCAL)) {
            removeLocalCopies(context, repository);
        } else if (builder.host()
                .filter(host -> context.observed(host.engine()) instanceof Observed.Present)
                .isPresent()) {
            new ImagePruner(context, builder.api(context)).removeRepository(repository);
        }
        return Entries.NONE;
    }

    /** Only warns of a failure, because a cluster can be managed from a machine that has no engine. */
    static void removeLocalCopies(ApplyContext context, String repository) throws InterruptedException {
        try {
            new ImagePruner(context, EngineLocation.LOCAL.api(context)).removeRepository(repository);
        } catch (RemoteException e) {
            context.progress("warning: local copies of " + repository + " are not removed: " + ErrorText.of(e));
        }
    }
}
