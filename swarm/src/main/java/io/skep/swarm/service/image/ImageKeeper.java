package io.skep.swarm.service.image;

import io.skep.plans.core.format.Sha256;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.OwnerLabels;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.ImageView;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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

    /** Returns the names of the keepers that an engine has. */
    static List<String> namesOn(EngineReader engine) throws RemoteException, InterruptedException {
        return engine.containers(/* all= */ true).stream()
                .filter(container -> container.labels().has(OwnerLabels.IMAGE_KEEPER))
                .flatMap(container -> container.names().stream())
                .map(name -> name.substring(1))
                .toList();
    }

    /** The name depends on the image's ID too, because a tag can move. */
    String name() {
        String identity = reference.text() + " " + image.id().text();
        return PREFIX + Sha256.hex(identity).substring(0, 12);
    }

    void createOn(EngineApi engine) throws RemoteException, InterruptedException {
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

    /** Removes the other keepers of an engine. Their images stay until something prunes them. */
    @RequiresEffect(Effect.RemovesObject.class)
    static void removeAllExcept(EngineApi engine, Set<String> needed) throws RemoteException, InterruptedException {
        for (String name : namesOn(engine)) {
            if (!needed.contains(name)) {
                engine.delete(ApiPath.to("/containers", name).with("v", "true"));
            }
        }
    }
}
