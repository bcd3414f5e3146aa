package io.skep.swarm.image;

import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.ObservedValues;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** An image, as an engine describes it. A list of images has only their IDs and tags. A missing text is empty. */
public record ImageView(JsonNode json) {
    public static Optional<ImageView> find(EngineReader engine, ImageName name)
            throws RemoteException, InterruptedException {
        return engine.find(name.inspectPath()).map(ImageView::new);
    }

    public static List<ImageView> list(EngineReader engine) throws RemoteException, InterruptedException {
        return engine.list(ApiPath.to("/images/json")).stream()
                .map(ImageView::new)
                .toList();
    }

    public ImageName id() {
        return new ImageName(json.path("Id").asString(""));
    }

    public List<ImageName> tags() {
        return ObservedValues.texts(json.path("RepoTags")).stream()
                .map(ImageName::new)
                .toList();
    }

    /** Returns the names with a digest under which the image was pulled or pushed. */
    public List<ImageName> digests() {
        return ObservedValues.texts(json.path("RepoDigests")).stream()
                .map(ImageName::new)
                .toList();
    }

    /** Returns whether an inspection says anything. Engine 28 describes an image that is missing a blob as empty. */
    public boolean isDescribed() {
        return !json.path("Os").asString("").isEmpty();
    }

    public Platform platform() {
        return Platform.parse(
                json.path("Os").asString("") + "/" + json.path("Architecture").asString(""));
    }

    /** Returns the comment, which says which builder made the image. */
    public String comment() {
        return json.path("Comment").asString("");
    }

    /** Returns the digests of the uncompressed layers, lowest first. */
    public List<String> layers() {
        return ObservedValues.texts(json.at("/RootFS/Layers"));
    }

    /** Returns the defaults for containers. */
    public JsonNode config() {
        return json.path("Config");
    }

    /** Returns the paths that the image declares with {@code VOLUME}. */
    public Collection<String> volumes() {
        return config().path("Volumes").propertyNames();
    }
}
