package io.skep.swarm.image.transfer;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.effect.WithoutEffect;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineError;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.Platform;
import java.io.IOException;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * The engines from which a built image can be copied to another engine.
 *
 * @param locations first an engine that is known to have the image, then other engines that may
 *     have it
 */
public record ImageHolders(List<EngineLocation> locations, ImageName image, Platform platform) {
    /** Sends the layers that the target is missing, and loads the image there. A failed copy leaves no image. */
    public void copyTo(ApplyContext context, EngineApi target) throws RemoteException, InterruptedException {
        try (SharedSave save = SharedSave.open(context, image)) {
            load(
                    context,
                    target,
                    locations.contains(EngineLocation.SIMULATED)
                            ? SavedImage.placeholder(image, platform)
                            : save.image(context, locations, image));
        } catch (IOException e) {
            throw new RemoteException(
                    "cannot copy " + image.text() + " to " + target.host() + ": " + e, /* retryable= */ false, e);
        }
    }

    /**
     * Sends only the layers that the target lacks. If the target cannot make a complete image of
     * them, removes the result and sends all layers in a second attempt.
     */
    @WithoutEffect("removes only the incomplete image that it has just sent")
    private void load(ApplyContext context, EngineApi target, SavedImage saved)
            throws IOException, RemoteException, InterruptedException {
        EngineImages images = new EngineImages(target);
        // The containerd store identifies a layer by its compressed bytes, which differ for a pulled image.
        boolean containerd = images.usesContainerdStore();
        int present = images.countPresent(saved.diffIds(), containerd);
        // "present" counts the leading layers that are not sent. It is 0 in the last attempt.
        while (true) {
            try {
                send(context, target, saved, present);
                if (containerd) {
                    requireUnpacked(target, image, platform);
                    if (present > 0 && !images.canExport(image, saved.blobPaths())) {
                        throw new RemoteException(
                                target.host() + " has them only in another compression", /* retryable= */ false);
                    }
                }
                return;
            } catch (RemoteException e) {
                if (e.retryable()) {
                    throw e;
                }
                // An incomplete image must not pass for the real one.
                target.delete(image.removalPath());
                if (FailureMessage.of(e).contains("no space left on device")) {
                    throw e.advising(NextStep.manual("Free disk space on " + target.host() + "."));
                } else if (present == 0) {
                    throw e;
                }
                context.progress("the engine did not reuse its layers, so all are sent: " + e.getMessage());
                present = 0;
            }
        }
    }

    private void send(ApplyContext context, EngineApi target, SavedImage saved, int present)
            throws IOException, RemoteException, InterruptedException {
        List<SavedImage.Layer> missing =
                saved.layers().subList(present, saved.layers().size());
        long kilobytes =
                Math.ceilDiv(missing.stream().mapToLong(SavedImage.Layer::size).sum(), 1000);
        context.progress("sending %d of %d layers of %s (%s)"
                .formatted(
                        missing.size(),
                        saved.layers().size(),
                        image.text(),
                        kilobytes < 10_000 ? kilobytes + " kB" : kilobytes / 1000 + " MB"));
        target.load(saved.archiveWithout(present));
        if (new EngineImages(target).platformOf(image).isEmpty()) {
            throw new RemoteException(
                    target.host() + ": the engine loaded " + image.text() + ", but does not list it",
                    /* retryable= */ false);
        }
    }

    /**
     * Returns whether an engine that lists an image can also run it. If a copy was interrupted
     * after the load but before its check, the engine may list an image that it never unpacked.
     */
    public static boolean isUsable(EngineApi engine, ImageName image, Platform platform)
            throws RemoteException, InterruptedException {
        try {
            if (new EngineImages(engine).usesContainerdStore()) {
                requireUnpacked(engine, image, platform);
            }
            return true;
        } catch (EngineError e) {
            if (e.retryable()) {
                throw e;
            }
            return false;
        }
    }

    /**
     * Fails unless the image is unpacked, by creating a container from it and removing that
     * container again. The containerd store lists an image even if it could not unpack it, and
     * fails only when a container needs it.
     */
    @WithoutEffect("removes only the container that it has just created")
    private static void requireUnpacked(EngineApi target, ImageName image, Platform platform)
            throws RemoteException, InterruptedException {
        ObjectNode container = EngineJson.object().put("Image", image.text());
        container.putArray("Cmd").add("true");
        ApiPath create = ApiPath.to("/containers/create");
        boolean isNative = new EngineImages(target).nativePlatform().canRun(platform);
        String id = target.create(isNative ? create : create.with("platform", platform.toString()), container);
        target.delete(ApiPath.to("/containers", id).with("v", "true"));
    }
}
