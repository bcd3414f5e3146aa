package io.skep.swarm.service.rollout;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.PreloadStatus;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.ErrorText;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.RegistryAuth;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.Registry;
import io.skep.swarm.service.spec.ImagePolicy;
import io.skep.swarm.service.spec.ServiceSpec;

/**
 * The inputs of a request that creates or updates a service: the registry credentials for its nodes, and the spec. The
 * image is resolved to a digest here if planning could not do that, unless it is built or preloaded.
 *
 * @param spec the desired spec, with the image's digest if it is known
 */
public record ServiceRequestOptions(Entries spec, RegistryAuth auth) {

    /**
     * Prepares the options. An unreachable registry is not an error, because the nodes may already have the image.
     *
     * @param currentImage the service's current image, or an empty string for a new service
     */
    public static ServiceRequestOptions of(
            EngineReader manager, ApplyContext context, Entries spec, String currentImage) throws InterruptedException {
        ServiceSpec service = ServiceSpec.of(spec);
        ImageName image = new ImageName(service.image().isEmpty() ? currentImage : service.image());
        if (image.isBuilt()) {
            return new ServiceRequestOptions(spec, RegistryAuth.NONE);
        }
        RegistryAuth auth = service.registryAuth() ? auth(context, image) : RegistryAuth.NONE;
        if (!service.resolveImage().shouldResolveOnApply(image, currentImage)
                || usesPreloaded(context, service, image)) {
            return new ServiceRequestOptions(spec, auth);
        }
        return switch (Registry.lookUp(manager, image, auth)) {
            case Registry.LookupResult.Resolved(String digest, var _) ->
                new ServiceRequestOptions(
                        digest.isEmpty()
                                ? spec
                                : spec.with(
                                        "image",
                                        Values.text(image.withDigest(digest).text())),
                        auth);
            case Registry.LookupResult.Unresolved(String reason) -> {
                context.progress("warning: image " + image.text()
                        + " could not be resolved to a digest, so the nodes must already have it (" + reason + ")");
                yield new ServiceRequestOptions(spec, auth);
            }
        };
    }

    private static boolean usesPreloaded(ApplyContext context, ServiceSpec service, ImageName image) {
        return service.resolveImage() == ImagePolicy.CHANGED
                && context.preloadStatus(image.text()) == PreloadStatus.PRELOADED;
    }

    private static RegistryAuth auth(ApplyContext context, ImageName image) throws InterruptedException {
        try {
            return Registry.authFor(context, image);
        } catch (RemoteException e) {
            context.progress("warning: no registry credentials are sent for " + image.text() + ": " + ErrorText.of(e));
            return RegistryAuth.NONE;
        }
    }
}
