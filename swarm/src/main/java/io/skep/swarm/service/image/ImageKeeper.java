package io.skep.swarm.service.image;

import io.skep.plans.core.format.Sha256;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineError;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.OwnerLabels;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.ImageView;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.node.ObjectNode;

/**
 * A container that is never started, and exists because an engine prunes no image that a container refers to.
 *
 * @param reference the image's name, as the service has it
 */
record ImageKeeper(ImageName reference, ImageView image) {
    private static final String PREFIX = "skep-image-";

    /** Returns the keeper that an image needs, or empty if the engine does not have the image. */
    static Optional<ImageKeeper> of(EngineReader engine, ImageName reference)
            throws RemoteException, InterruptedException {
        return ImageView.find(engine, reference).map(image -> new ImageKeeper(reference, image));
    }

    /** Returns the image of each of an engine's keepers, by the keeper's name. */
    static Map<String, ImageName> imagesByName(EngineReader engine) throws RemoteException, InterruptedException {
        Map<String, ImageName> keepers = new TreeMap<>();
        for (EngineReader.ListedContainer container : engine.containers(/* all= */ true)) {
            if (container.labels().has(OwnerLabels.IMAGE_KEEPER)) {
                container.names().forEach(name -> keepers.put(name.substring(1), new ImageName(container.image())));
            }
        }
        return keepers;
    }

    /** Gives an image a keeper unless it has one, and returns those of the existing keepers that this one supersedes. */
    static Map<String, ImageName> renew(EngineApi engine, ImageName reference, Map<String, ImageName> existing)
            throws RemoteException, InterruptedException {
        ImageKeeper keeper = of(engine, reference)
                .orElseThrow(() ->
                        new RemoteException("the engine does not have " + reference.text(), /* retryable= */ false));
        try {
            if (!existing.containsKey(keeper.name())) {
                keeper.createOn(engine);
            }
        } catch (EngineError e) {
            // A conflict means that the step of another service with this image was faster.
            if (e.status() != 409) {
                throw e;
            }
        }
        Map<String, ImageName> superseded = new TreeMap<>(existing);
        superseded.values().retainAll(Set.of(reference));
        superseded.remove(keeper.name());
        return superseded;
    }

    /** The name depends on the image's ID too, because a tag can move. */
    String name() {
        String identity = reference.text() + " " + image.id().text();
        return PREFIX + Sha256.hex(identity).substring(0, 12);
    }

    private void createOn(EngineApi engine) throws RemoteException, InterruptedException {
        ObjectNode container = EngineJson.object().put("Image", reference.text());
        container.putObject("Labels").put(OwnerLabels.IMAGE_KEEPER, "true");
        // No image has this program, so an accidental `docker start` runs nothing.
        container.putArray("Entrypoint").add("/skep-keeps-this-image");

        ObjectNode hostConfig = container.putObject("HostConfig").put("NetworkMode", "none");
        // skep's prune timer spares containers with this policy. The engine applies it only after a first start.
        hostConfig.putObject("RestartPolicy").put("Name", "unless-stopped");
        // The engine would otherwise create and fill an anonymous volume for each VOLUME of the image.
        ObjectNode tmpfs = hostConfig.putObject("Tmpfs");
        image.volumes().stream()
                .filter(path -> path.startsWith("/"))
                .forEach(path -> tmpfs.put(path.replaceFirst("/+$", ""), ""));

        engine.create(ApiPath.to("/containers/create").with("name", name()), container);
    }

    @RequiresEffect(Effect.RemovesObject.class)
    static void removeAll(EngineApi engine) throws RemoteException, InterruptedException {
        remove(engine, imagesByName(engine).keySet());
    }

    /** Removes keepers from an engine. Their images stay until something prunes them. */
    @RequiresEffect(Effect.RemovesObject.class)
    static void remove(EngineApi engine, Set<String> names) throws RemoteException, InterruptedException {
        for (String name : names) {
            engine.delete(ApiPath.to("/containers", name).with("v", "true"));
        }
    }
}
