package io.skep.swarm.build;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.build.transfer.EngineLocation;
import io.skep.swarm.document.ErrorText;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.image.ImageName;

/**
 * Removes the older builds of a service's image from the nodes. It follows the rollout, because until then the swarm may
 * still roll back to one of them.
 */
public record PruneImages(Address address, Entries spec) implements Step {
    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Prune old images of " + ObjectNames.dockerName(address);
    }

    @Override
    public Entries run(ApplyContext context) throws InterruptedException {
        String repository =
                new ImageName(Values.textOf(context.resolve(spec), "image").orElseThrow()).repository();
        for (Entries outputs : context.outputs(ImageType.KIND).values()) {
            ImageOutputs image = new ImageOutputs(outputs);
            if (image.name()
                    .filter(name -> name.repository().equals(repository))
                    .isPresent()) {
                prune(context, repository, ImagePruner.retained(context, image));
            }
        }
        return Entries.NONE;
    }

    private static void prune(ApplyContext context, String repository, ImagePruner.Retained retained)
            throws InterruptedException {
        for (EngineLocation node : NodeImagesType.locations(context)) {
            try {
                // Fails at once for a host that is down, whereas a connection for writing waits for it to boot.
                node.reader(context).version();
                new ImagePruner(context, node.api(context)).prune(repository, retained);
            } catch (RemoteException e) {
                context.progress(
                        "warning: old images stay on " + node.label() + " until the next rollout: " + ErrorText.of(e));
            }
        }
    }
}
