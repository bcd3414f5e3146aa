package io.skep.swarm.service.supply;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Values;
import io.skep.plans.warning.ProgressWarnings;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineError;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.ImageView;
import io.skep.swarm.image.build.ImagePruner;
import io.skep.swarm.manager.HostEngines;
import java.util.List;
import java.util.stream.Stream;

/**
 * Removes from the nodes the images that were pulled for releases that are no longer kept. A release pulls by digest, which gives an
 * image no tag. So an image that has a tag is also someone else's, and stays, as does one that a container refers to.
 */
public final class OutdatedPulls {
    private static final int CONFLICT = 409;

    private OutdatedPulls() {}

    /** Removes the images of these services, whose releases have just been removed. A failure only warns. */
    @RequiresEffect(Effect.RemovesObject.class)
    public static void remove(ApplyContext context, EngineReader manager, List<SwarmService> outdated)
            throws InterruptedException {
        List<ImageName> pulled = outdated.stream()
                .map(service -> new ImageName(service.image()))
                .filter(ImageName::hasDigest)
                .distinct()
                .toList();
        if (pulled.isEmpty()) {
            return;
        }
        List<ImageName> needed;
        try {
            needed = Stream.concat(ImagePruner.Releases.read(context, manager).images(), planned(context))
                    .toList();
        } catch (RemoteException e) {
            context.warnNow(ProgressWarnings.CLEANUP_INCOMPLETE, "old images are kept: " + FailureMessage.of(e));
            return;
        }
        List<ImageName> unneeded = pulled.stream()
                .filter(image -> needed.stream().noneMatch(other -> mayBe(other, image)))
                .toList();
        List<Address> nodes = context.outputs(Kinds.NODE).keySet().stream()
                .filter(node -> !context.reachability(node.host()).isSilent() && !context.isBeingRemoved(node))
                .toList();
        FanOut.map(nodes, context.parallelism(), node -> {
            for (ImageName image : unneeded) {
                removeFrom(context, node, image);
            }
            return node;
        });
    }

    /** The nodes may have these already, for a service that this apply has yet to update. */
    private static Stream<ImageName> planned(ApplyContext context) {
        return context.plannedSpecs(Kinds.SERVICE).stream()
                .flatMap(spec -> Values.textOf(spec, "image").stream())
                .map(ImageName::new);
    }

    private static boolean mayBe(ImageName name, ImageName pulled) {
        return name.hasDigest()
                ? name.digest().equals(pulled.digest())
                : name.hasRepositoryOf(pulled) && name.tag().equals(pulled.tag());
    }

    @RequiresEffect(Effect.RemovesObject.class)
    private static void removeFrom(ApplyContext context, Address node, ImageName image) throws InterruptedException {
        ImageName reference = new ImageName(image.repository() + "@" + image.digest());
        try {
            // The containerd store lists a reference with a digest among the tags.
            if (ImageView.find(HostEngines.reader(context, node), reference)
                    .filter(found -> found.tags().stream().allMatch(ImageName::hasDigest))
                    .isPresent()) {
                HostEngines.api(context, node)
                        .delete(ApiPath.to("/images", reference.text().split("/", -1)));
            }
        } catch (RemoteException e) {
            if (!(e instanceof EngineError refusal && refusal.status() == CONFLICT)) {
                context.warnNow(
                        ProgressWarnings.CLEANUP_INCOMPLETE,
                        image.brief() + " stays on " + node.label() + ": " + FailureMessage.of(e));
            }
        }
    }
}
