package io.skep.swarm.legacy;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.document.ErrorText;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.Registry;

/**
 * Provides the legacy Swarm image on an engine. An image preloaded from an archive is used as is; otherwise it is
 * pulled, as docker-machine did.
 */
final class LegacyImage {

    private LegacyImage() {}

    /** Pulls the image unless the engine already has it. Fails if the pull fails. */
    static void ensurePresent(ApplyContext context, EngineApi engine, String image)
            throws RemoteException, InterruptedException {
        if (engine.find(ApiPath.to("/images", (image + "/json").split("/", -1))).isPresent()) {
            return;
        }
        context.progress("Pulling " + image);
        try {
            engine.pull(image, Registry.authFor(context, new ImageName(image)));
        } catch (RemoteException e) {
            throw new RemoteException(
                    engine.host() + ": image " + image + " is not on the engine and could not be pulled: "
                            + ErrorText.of(e)
                            + ". Export it with `docker save` and preload the archive: engine { preload = [\"swarm.tar\"] }",
                    e.retryable(),
                    e);
        }
    }
}
