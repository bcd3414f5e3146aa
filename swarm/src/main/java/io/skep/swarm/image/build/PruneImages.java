package io.skep.swarm.image.build;

import static io.skep.plans.warning.ProgressWarnings.CLEANUP_INCOMPLETE;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Reachability;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.document.ErrorText;
import io.skep.swarm.engineapi.document.ObjectStep;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.transfer.EngineLocation;

/**
 * Removes the older builds of a service's image from the nodes. This step runs after the service's
 * rollout, because until then the swarm may still roll back to an older build.
 */
public record PruneImages(Address address, Entries spec) implements ObjectStep, Step.Removal {

    @Override
    public String title() {
        return "Prune old images of " + dockerName();
    }

    @Override
    public Entries run(ApplyContext context) throws InterruptedException {
        String repository = new ImageName(
                        ImageType.ServiceImage.of(context.resolve(spec)).image().get())
                .repository();
        for (Entries outputs : context.outputs(ImageType.KIND).values()) {
            ImageOutputs image = ImageOutputs.of(outputs);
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
        for (EngineLocation node : NodeBuilds.locations(context)) {
            if (node.host()
                    .map(context::reachability)
                    .filter(Reachability::isSilent)
                    .isPresent()) {
                // The node prunes its images when it gets the ones that it has missed.
                continue;
            }
            try {
                // Probe with a read-only request, which fails at once if the host is down. The
                // writable connection below would wait for the host to boot.
                node.reader(context).version();
                new ImagePruner(context, node.api(context)).prune(repository, retained);
            } catch (RemoteException e) {
                context.warnNow(
                        CLEANUP_INCOMPLETE,
                        "old images stay on " + node.label() + " until the next rollout: " + ErrorText.of(e));
            }
        }
    }
}
