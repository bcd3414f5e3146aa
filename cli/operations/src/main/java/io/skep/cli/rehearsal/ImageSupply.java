package io.skep.cli.rehearsal;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.image.ImageArchive;
import io.skep.plans.rehearsal.CopyDifferences;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.bundle.ImageTag;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.ImageView;
import io.skep.swarm.image.transfer.EngineImages;
import io.skep.swarm.image.transfer.EngineLocation;
import io.skep.swarm.service.spec.ServiceSpec;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Supplies the services' images to a rehearsal, which applies the topology to a copy of the cluster
 * on lab hosts.
 *
 * <p>{@link #collect} saves each image as an archive, from a real node if one has the image, and
 * otherwise from the local engine. {@link #useIn} then makes the copy's engines preload the
 * archives. The lab hosts pull an image that was not saved, without credentials.
 */
final class ImageSupply {
    private static final Duration SAVE_TIMEOUT = Duration.ofHours(2);

    private final ReadContext real;
    private final Path directory;
    /** Collects the ways in which the copy differs from the real cluster, for the user. */
    private final CopyDifferences differences;
    /** Maps an image's name in the topology to its name in the copy. */
    private final Map<String, String> copiedNames = new HashMap<>();

    private final List<String> archives = new ArrayList<>();
    /**
     * The engines that were contacted so far. An empty value means that the engine did not respond.
     */
    private final Map<EngineLocation, Optional<EngineReader>> engines = new HashMap<>();

    /** Creates a supply that reads the real cluster through {@code real}, and writes archives to the directory. */
    ImageSupply(ReadContext real, Path directory, CopyDifferences differences) {
        this.real = real;
        this.directory = directory;
        this.differences = differences;
    }

    /**
     * Saves each service's image, unless the topology already preloads that image from an archive
     * of its own.
     */
    void collect(Collection<Resource> resources) throws RemoteException, InterruptedException {
        try {
            Set<String> preloaded = new HashSet<>();
            for (String file : resources.stream()
                    .flatMap(resource -> existingArchives(resource).stream())
                    .distinct()
                    .toList()) {
                ImageArchive.read(real.directory().resolve(file))
                        .images()
                        .forEach(image -> preloaded.addAll(image.tags()));
            }
            for (Resource resource : resources) {
                if (resource.address().is(Kinds.SERVICE)
                        && ServiceSpec.of(resource.spec()).rawImage() instanceof Value.Text(String name)) {
                    ImageName image = new ImageName(name);
                    if (!copiedNames.containsKey(name)
                            && (image.hasDigest() || !preloaded.contains(ImageTag.normalize(name)))) {
                        copiedNames.put(name, save(resource.address(), image));
                    }
                }
            }
        } catch (IOException e) {
            throw new UserError("Cannot prepare the images for the rehearsal: " + e.getMessage(), e);
        }
    }

    /** Returns the resource with the saved images in place of the real ones. */
    Resource useIn(Resource resource) {
        Entries spec = resource.spec();
        if (resource.address().is(Kinds.ENGINE)) {
            return resource.withSpec(spec.with(
                    "preload",
                    Values.texts(Stream.concat(existingArchives(resource).stream(), archives.stream())
                            .toList())));
        } else if (resource.address().is(Kinds.SERVICE)) {
            Value image = ServiceSpec.of(spec).rawImage();
            Value copied = image instanceof Value.Text(String name)
                    ? Values.text(copiedNames.getOrDefault(name, name))
                    : image;
            return resource.withSpec(spec.with("image", copied).with("resolve_image", Values.text("never")));
        }
        return resource;
    }

    /**
     * Returns the archives that an engine preloads, or none for another kind of resource. An
     * archive whose file is missing is left out, and reported as a difference.
     */
    private List<String> existingArchives(Resource resource) {
        List<String> files = new ArrayList<>(
                resource.address().is(Kinds.ENGINE)
                        ? EngineSpec.of(resource.spec()).preload().known()
                        : List.of());
        if (files.removeIf(file -> !Files.isRegularFile(real.directory().resolve(file)))) {
            differences.add(
                    resource.address(),
                    "Archives that do not exist are not preloaded. `skep apply -target=archive.NAME` builds one.");
        }
        return files;
    }

    /**
     * Saves an image from the first engine that can export it, and returns the image's name in the
     * copy. If no engine can, returns the name unchanged, for the lab hosts to pull.
     */
    private String save(Address service, ImageName image) throws IOException, RemoteException, InterruptedException {
        List<EngineLocation> locations = new ArrayList<>();
        real.outputs(Kinds.NODE).keySet().forEach(node -> locations.add(EngineLocation.of(node)));
        locations.add(EngineLocation.LOCAL);
        // The engines that have the image but cannot export it, because one of its layers is
        // missing.
        List<String> incomplete = new ArrayList<>();
        for (EngineLocation location : locations) {
            Optional<EngineReader> engine = engine(location, service);
            Optional<ImageView> found = engine.isEmpty() ? Optional.empty() : ImageView.find(engine.get(), image);
            if (found.isPresent() && !found.get().isDescribed()) {
                incomplete.add(location.label());
            } else if (found.isPresent() && runsHere(found.get(), service)) {
                real.progress("Copying " + image.withoutDigest().text() + " from " + location.label());
                Optional<String> name =
                        download(engine.orElseThrow(), found.get().id().text(), image);
                if (name.isEmpty()) {
                    incomplete.add(location.label());
                    continue;
                } else if (location.equals(EngineLocation.LOCAL)) {
                    differences.add(
                            service, "An image comes from the local engine. The real nodes may be unable to pull it.");
                }
                return name.get();
            }
        }
        if (image.isBuilt() && !incomplete.isEmpty()) {
            throw new UserError(
                    "Cannot rehearse with " + image.text() + ": the containerd store on "
                            + String.join(", ", incomplete) + " runs it, but is missing a layer that an export needs.",
                    NextStep.skep("rehearse", "-simulated"));
        }
        differences.add(
                service,
                "An image is pulled without credentials. If it is private, run `docker pull` on this machine first.");
        return image.text();
    }

    /**
     * Returns whether the local engine can run the image's platform. Assumes so if the local engine
     * does not respond.
     */
    private boolean runsHere(ImageView image, Address service) throws RemoteException, InterruptedException {
        Optional<EngineReader> local = engine(EngineLocation.LOCAL, service);
        return local.isEmpty() || new EngineImages(local.get()).nativePlatform().canRun(image.platform());
    }

    /**
     * Exports an image to a new archive, and returns the image's name in the copy. Returns empty if
     * the engine's export is missing the image's content.
     */
    private Optional<String> download(EngineReader engine, String id, ImageName image)
            throws IOException, RemoteException, InterruptedException {
        // An engine that loads an image from an archive does not learn its registry digest. So the digest becomes a
        // tag: app@sha256:abc is named app:sha256-abc.
        String name = image.hasDigest()
                ? image.repository() + ":"
                        + image.text().substring(image.text().indexOf('@') + 1).replace(':', '-')
                : image.repository() + ":" + image.tag();
        Path saved = directory.resolve("saved.tar");
        Path archive = directory.resolve("image-" + archives.size() + ".tar");
        try (OutputStream out = Files.newOutputStream(saved)) {
            engine.download(ApiPath.to("/images", id, "get"), SAVE_TIMEOUT, out);
        }
        ImageArchive.copyWithTag(saved, archive, ImageTag.normalize(name));
        Files.delete(saved);
        List<ImageArchive.Image> images = ImageArchive.read(archive).images();
        if (images.isEmpty()
                || !ImageArchive.readContents(archive)
                        .containsKey(images.getFirst().id())) {
            return Optional.empty();
        }
        archives.add(archive.toString());
        return Optional.of(image.hasDigest() ? name : image.text());
    }

    /**
     * Returns the engine at a location, or empty if it does not respond. The first failure is
     * reported as a difference of the engine's host, or of {@code service} if the engine is the
     * local one.
     */
    private Optional<EngineReader> engine(EngineLocation location, Address service) throws InterruptedException {
        if (!engines.containsKey(location)) {
            try {
                EngineReader engine = location.reader(real);
                engine.info();
                engines.put(location, Optional.of(engine));
            } catch (RemoteException e) {
                differences.add(
                        location.host().orElse(service),
                        "No images come from " + location.label() + ": " + FailureMessage.of(e) + ".");
                engines.put(location, Optional.empty());
            }
        }
        return engines.getOrDefault(location, Optional.empty());
    }
}
