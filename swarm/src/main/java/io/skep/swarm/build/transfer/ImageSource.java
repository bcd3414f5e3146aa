package io.skep.swarm.build.transfer;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.Platform;
import java.io.IOException;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** An engine that has an image, and can therefore supply it to others. */
public record ImageSource(EngineLocation location, ImageName image, Platform platform) {
    /** Sends the layers that the target is missing, and loads the image there. */
    public void copyTo(ApplyContext context, EngineApi target) throws RemoteException, InterruptedException {
        try (SharedSave save = SharedSave.open(context, image)) {
            load(
                    context,
                    target,
                    location.equals(EngineLocation.SIMULATED)
                            ? SavedImage.placeholder(image, platform)
                            : save.image(context, location, image));
        } catch (IOException e) {
            throw new RemoteException(
                    "cannot copy " + image.text() + " from " + location.label() + " to " + target.host() + ": " + e,
                    false,
                    e);
        }
    }

    private void load(ApplyContext context, EngineApi target, SavedImage saved)
            throws IOException, RemoteException, InterruptedException {
        EngineImages images = new EngineImages(target);
        // The containerd store identifies a layer by its compressed bytes, which differ for a pulled image.
        boolean containerd = images.usesContainerdStore();
        int present = images.countPresent(saved.diffIds(), containerd);
        if (present > 0) {
            try {
                send(context, target, saved, present);
                if (containerd) {
                    requireUnpacked(target);
                }
                return;
            } catch (RemoteException e) {
                if (e.retryable()) {
                    throw e;
                }
                context.progress("the engine did not reuse its layers, so all are sent: " + e.getMessage());
                // An incomplete image must not pass for the real one if the next attempt fails too.
                target.delete(image.removalPath());
            }
        }
        send(context, target, saved, 0);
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
                    target.host() + ": the engine loaded " + image.text() + ", but does not list it", false);
        }
    }

    /** The containerd store accepts an image whose blobs are missing, and fails only when a container needs them. */
    private void requireUnpacked(EngineApi target) throws RemoteException, InterruptedException {
        ObjectNode container = EngineJson.object().put("Image", image.text());
        container.putArray("Cmd").add("true");
        String id = target.post(ApiPath.to("/containers/create"), container)
                .path("Id")
                .asString("");
        target.delete(ApiPath.to("/containers", id).with("v", "true"));
    }
}
