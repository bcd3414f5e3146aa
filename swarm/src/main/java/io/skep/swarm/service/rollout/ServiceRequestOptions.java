package io.skep.swarm.service.rollout;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.ErrorText;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.RegistryAuth;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.Registry;
import io.skep.swarm.service.spec.ImagePolicy;

/**
 * The inputs of a request that creates or updates a service: the registry credentials for its nodes, and the spec. The
 * image is resolved to a digest here if no manager was available during planning.
 *
 * @param spec the desired spec, with the image's digest if it is known
 */
public record ServiceRequestOptions(Entries spec, RegistryAuth auth) {

    /**
     * Prepares the options. An unreachable registry is not an error, because the nodes may already have the image.
     *
     * @param running the service's current image, or an empty string for a new service
     */
    public static ServiceRequestOptions of(EngineReader manager, ApplyContext world, Entries spec, String running) throws InterruptedException {
        ImageName image = new ImageName(Values.textOf(spec, "image").orElse(""));
        RegistryAuth auth = auth(world, spec, image);
        if (!ImagePolicy.of(spec).asks(image, running)) {
            return new ServiceRequestOptions(spec, auth);
        }
        return switch (Registry.ask(manager, image, auth)) {
            case Registry.Answer.Known(String digest, var _) ->
                new ServiceRequestOptions(
                        digest.isEmpty()
                                ? spec
                                : spec.with(
                                        "image", Values.text(image.with(digest).text())),
                        auth);
            case Registry.Answer.Unknown(String why) -> {
                world.say("Warning: image " + image.text() + " could not be resolved to a digest, so the nodes must already have it (" + why + ")");
                yield new ServiceRequestOptions(spec, auth);
            }
        };
    }

    private static RegistryAuth auth(ApplyContext world, Entries spec, ImageName image) throws InterruptedException {
        if (!Values.boolOf(spec, "registry_auth").orElse(true)) {
            return RegistryAuth.NONE;
        }
        try {
            return Registry.auth(world, image);
        } catch (RemoteException unreadable) {
            world.say("Warning: no registry credentials are sent for " + image.text() + ": " + ErrorText.of(unreadable));
            return RegistryAuth.NONE;
        }
    }
}
