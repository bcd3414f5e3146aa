package io.skep.swarm.legacy;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.document.ErrorText;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.Registry;

/** The image of a legacy swarm's containers on one engine: loaded from an archive before, else pulled as docker-machine did. */
final class LegacyImage {

    private LegacyImage() {}

    /** Sees to it that an engine has an image; fails where it has none and no registry gives it one. */
    static void provide(ApplyContext world, EngineApi engine, String image) throws RemoteException, InterruptedException {
        if (engine.find(ApiPath.to("/images", (image + "/json").split("/", -1))).isPresent()) {
            return;
        }
        world.say("Pulling " + image);
        try {
            engine.pull(image, Registry.auth(world, new ImageName(image)));
        } catch (RemoteException refused) {
            throw new RemoteException(
                    engine.host() + ": it has no image " + image + ", and no registry gives it one: "
                            + ErrorText.of(refused)
                            + ". Put it into an archive (docker save) and have the engine load that: engine { preload = [\"swarm.tar\"] }",
                    refused.retryable(),
                    refused);
        }
    }
}
