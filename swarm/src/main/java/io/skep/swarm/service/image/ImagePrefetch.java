package io.skep.swarm.service.image;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.warning.ProgressLine;
import io.skep.plans.warning.ProgressWarnings;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.RegistryAuth;
import io.skep.swarm.engineapi.document.ErrorText;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.ImageView;
import io.skep.swarm.image.Registry;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Pulls the images of services on a node that is about to get their tasks, so that no task waits for a download. */
public final class ImagePrefetch {

    private ImagePrefetch() {}

    /**
     * Pulls each image that the node does not have yet, and returns a warning for each failure. A failure is not an
     * error, because the swarm may hold registry credentials that skep does not have.
     */
    public static List<ProgressLine> pullAll(ApplyContext context, Address node, List<SwarmService> services)
            throws InterruptedException {
        List<ProgressLine> warnings = new ArrayList<>();
        try {
            EngineApi engine = HostEngines.api(context, node);
            Set<ImageName> seen = new HashSet<>();
            for (SwarmService service : services) {
                ImageName image = withTag(service.image());
                if (image.isWellFormed()
                        && seen.add(image)
                        && ImageView.find(engine, image).isEmpty()) {
                    context.progress("pulling " + image.withoutDigest().text() + " on " + node.label());
                    try {
                        engine.pull(image.text(), auth(context, service, image));
                    } catch (RemoteException e) {
                        warnings.add(warning("the image of service " + service.name() + " was not pulled", e));
                    }
                }
            }
        } catch (RemoteException e) {
            warnings.add(warning("no images were pulled on " + node.label(), e));
        }
        return warnings;
    }

    private static ProgressLine warning(String what, RemoteException cause) {
        return ProgressLine.warning(
                ProgressWarnings.IMAGE_UNAVAILABLE.of(what + " in advance: " + ErrorText.of(cause)));
    }

    /** Pulls an image that skep itself is about to run, unless the node has it. */
    public static void pull(ApplyContext context, Address node, String name, boolean withCredentials)
            throws RemoteException, InterruptedException {
        EngineApi engine = HostEngines.api(context, node);
        ImageName image = withTag(name);
        if (ImageView.find(engine, image).isEmpty()) {
            context.progress("pulling " + image.withoutDigest().text() + " on " + node.label());
            engine.pull(image.text(), withCredentials ? Registry.authFor(context, image) : RegistryAuth.NONE);
        }
    }

    /** Adds {@code :latest} to an image that has no tag. Without a tag, the engine pulls every tag. */
    private static ImageName withTag(String name) {
        return new ImageName(name.lastIndexOf(':') > name.lastIndexOf('/') ? name : name + ":latest");
    }

    /** Sends credentials only for a service whose credentials skep gives to the swarm anyway. */
    private static RegistryAuth auth(ApplyContext context, SwarmService service, ImageName image)
            throws RemoteException, InterruptedException {
        boolean shared = context.findByOutput(Kinds.SERVICE, "service_id", service.id()).stream()
                .anyMatch(address -> context.observed(address) instanceof Observed.Present present
                        && ServiceSpec.of(present.values()).registryAuth().is(true));
        return shared ? Registry.authFor(context, image) : RegistryAuth.NONE;
    }
}
