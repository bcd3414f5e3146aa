package io.skep.swarm.image.transfer;

import io.skep.plans.core.format.Sha256;
import io.skep.plans.effect.WithoutEffect;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineError;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.RequestBody;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.ImageView;
import io.skep.swarm.image.Platform;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The configuration and the layers of an image, from which an archive with any subset of the layers can be written.
 *
 * @param config the image's configuration document
 */
record SavedImage(ImageName name, String config, List<Layer> layers) {
    private static final String MEDIA_TYPE = "application/vnd.oci.image.";

    /**
     * One layer.
     *
     * @param diffId the digest of the uncompressed layer
     * @param digest the digest of the layer as it is saved, which differs if it is compressed
     */
    record Layer(String diffId, String digest, long size, Content content) {}

    /** Opens the bytes of a layer, which may have to be downloaded first. */
    interface Content {
        Readable fetch() throws IOException, RemoteException, InterruptedException;
    }

    /** Bytes that are on this machine. */
    interface Readable {
        InputStream open() throws IOException;
    }

    /** Runs {@code docker save} and unpacks the result into the directory. */
    static SavedImage save(ImageName name, WorkDirectory directory) throws RemoteException, InterruptedException {
        // A pipeline has the status of its last command, so a marker file records that the first one succeeded.
        directory.run("{ docker save \"$1\" && : >saved; } | tar -xf -; test -e saved", name.text());
        JsonNode manifest = EngineJson.parse(directory.read("manifest.json")).path(0);
        if (!manifest.has("Config")) {
            throw new RemoteException(
                    directory.location().label() + ": `docker save` left out the image's content",
                    /* retryable= */ false);
        }
        String config = new String(directory.read(manifest.path("Config").asString("")), StandardCharsets.UTF_8);
        String[] paths =
                manifest.path("Layers").valueStream().map(JsonNode::asString).toArray(String[]::new);
        List<String> sizes = directory
                .run("for layer; do wc -c <\"$layer\"; done", paths)
                .lines()
                .toList();
        JsonNode diffIds = EngineJson.parse(config).path("rootfs").path("diff_ids");
        List<Layer> layers = new ArrayList<>();
        for (int index = 0; index < paths.length; index++) {
            String path = paths[index];
            String diffId = diffIds.path(index).asString("");
            // Engines before 25 save uncompressed layers under names that are not digests.
            String digest = path.startsWith("blobs/")
                    ? path.substring("blobs/".length()).replace('/', ':')
                    : diffId;
            layers.add(new Layer(diffId, digest, Long.parseLong(sizes.get(index).strip()), () -> {
                Path file = directory.fetch(path);
                return () -> Files.newInputStream(file);
            }));
        }
        return new SavedImage(name, config, layers);
    }

    /**
     * Returns an image with the same files and settings, in one layer. The files are exported from
     * a temporary container that never starts. This works even if the containerd store lacks blobs
     * that {@code docker save} needs.
     */
    @WithoutEffect("removes only the container that skep created to read an image")
    static SavedImage flatten(ImageName name, WorkDirectory directory)
            throws IOException, RemoteException, InterruptedException {
        EngineApi engine = new EngineApi(directory.location().label(), directory.connection());
        ImageView image = new ImageView(engine.getObject(name.inspectPath()));
        Platform platform = new EngineImages(engine).platformOf(name).orElseThrow();
        Path file = directory.local().resolve("layer.tar");
        // The container has a fixed name, so if a run is killed, the next run removes the container
        // that was left.
        String container = "skep-" + directory.local().getFileName();
        ApiPath removal = ApiPath.to("/containers", container).with("v", "true");
        engine.delete(removal);
        JsonNode settings;
        try (OutputStream out = Files.newOutputStream(file)) {
            boolean hasCommand = createContainer(engine, name, container);
            // If the engine does not report the image's settings, take the container's, without the
            // fields that creating the container has added.
            settings = image.isDescribed()
                    ? image.config()
                    : engine.getObject(ApiPath.to("/containers", container, "json"))
                            .withObjectProperty("Config")
                            .without(hasCommand ? List.of("Hostname", "Image") : List.of("Hostname", "Image", "Cmd"));
            engine.download(ApiPath.to("/containers", container, "export"), WorkDirectory.TIMEOUT, out);
        } finally {
            engine.delete(removal);
        }
        String digest;
        try (InputStream in = Files.newInputStream(file)) {
            digest = "sha256:" + Sha256.hex(in);
        }
        ObjectNode config = EngineJson.object().put("os", platform.os()).put("architecture", platform.architecture());
        config.set("config", settings);

        config.putArray("history").addObject().put("comment", image.comment());
        config.putObject("rootfs").put("type", "layers").putArray("diff_ids").add(digest);
        Layer layer = new Layer(digest, digest, Files.size(file), () -> () -> Files.newInputStream(file));
        return new SavedImage(name, EngineJson.write(config), List.of(layer));
    }

    /**
     * Creates a container from the image. An image without a command gets a placeholder, because
     * the engine requires one.
     *
     * @return whether the image has a command of its own
     */
    private static boolean createContainer(EngineApi engine, ImageName image, String name)
            throws RemoteException, InterruptedException {
        ApiPath create = ApiPath.to("/containers/create").with("name", name);
        ObjectNode container = EngineJson.object().put("Image", image.text());
        try {
            engine.post(create, container);
            return true;
        } catch (EngineError e) {
            if (!e.engineMessage().toLowerCase(Locale.ROOT).contains("no command specified")) {
                throw e;
            }
            container.putArray("Cmd").add("true");
            engine.post(create, container);
            return false;
        }
    }

    /** Returns an image for simulated engines, whose only layer holds its name. */
    static SavedImage placeholder(ImageName name, Platform platform) {
        byte[] content = name.text().getBytes(StandardCharsets.UTF_8);
        String digest = digestOf(name.text());
        ObjectNode config = EngineJson.object().put("os", platform.os()).put("architecture", platform.architecture());
        config.putObject("rootfs").put("type", "layers").putArray("diff_ids").add(digest);
        Layer layer = new Layer(digest, digest, content.length, () -> () -> new ByteArrayInputStream(content));
        return new SavedImage(name, EngineJson.write(config), List.of(layer));
    }

    /** Returns the paths of the configuration and the layers in an archive. */
    Set<String> blobPaths() {
        return Stream.concat(Stream.of(digestOf(config)), layers.stream().map(Layer::digest))
                .map(SavedImage::blobPath)
                .collect(Collectors.toSet());
    }

    List<String> diffIds() {
        return layers.stream().map(Layer::diffId).toList();
    }

    /**
     * Returns a gzip archive without the first {@code presentLayers} layers, which the target
     * engine already has.
     *
     * <p>The archive describes the image twice, once for each of Docker's image stores. The classic
     * store reads {@code manifest.json}, and does not open the file of a layer that it has. The
     * containerd store reads the OCI layout, whose manifest may refer to blobs that the store
     * already holds.
     */
    RequestBody archiveWithout(int presentLayers) throws IOException, RemoteException, InterruptedException {
        Map<Layer, Readable> contents = new LinkedHashMap<>();
        Set<String> digests = new HashSet<>();
        for (Layer layer : layers.subList(presentLayers, layers.size())) {
            if (digests.add(layer.digest())) {
                contents.put(layer, layer.content().fetch());
            }
        }
        return out -> {
            try (TarArchiveOutputStream tar = new TarArchiveOutputStream(FastGzip.overLink(out, System::nanoTime))) {
                tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
                String manifest = ociManifest();
                add(tar, "oci-layout", "{\"imageLayoutVersion\":\"1.0.0\"}");
                add(tar, "index.json", ociIndex(manifest));
                add(tar, "manifest.json", dockerManifest());
                add(tar, blobPath(digestOf(manifest)), manifest);
                add(tar, blobPath(digestOf(config)), config);
                for (Map.Entry<Layer, Readable> layer : contents.entrySet()) {
                    try (InputStream in = layer.getValue().open()) {
                        add(
                                tar,
                                blobPath(layer.getKey().digest()),
                                layer.getKey().size(),
                                in);
                    }
                }
            }
        };
    }

    private String dockerManifest() {
        ObjectNode image = EngineJson.object().put("Config", blobPath(digestOf(config)));
        image.putArray("RepoTags").add(name.repository() + ":" + name.tag());
        ArrayNode paths = image.putArray("Layers");
        layers.forEach(layer -> paths.add(blobPath(layer.digest())));
        return EngineJson.write(EngineJson.array().add(image));
    }

    private String ociManifest() {
        ObjectNode manifest =
                EngineJson.object().put("schemaVersion", 2).put("mediaType", MEDIA_TYPE + "manifest.v1+json");
        manifest.set("config", descriptor("config.v1+json", config));
        ArrayNode descriptors = manifest.putArray("layers");
        for (Layer layer : layers) {
            String type = layer.digest().equals(layer.diffId()) ? "layer.v1.tar" : "layer.v1.tar+gzip";
            descriptors.add(descriptor(type, layer.digest(), layer.size()));
        }
        return EngineJson.write(manifest);
    }

    private String ociIndex(String manifest) {
        ObjectNode descriptor = descriptor("manifest.v1+json", manifest);
        descriptor
                .putObject("annotations")
                .put("io.containerd.image.name", name.qualified())
                .put("org.opencontainers.image.ref.name", name.tag());
        ObjectNode index = EngineJson.object().put("schemaVersion", 2).put("mediaType", MEDIA_TYPE + "index.v1+json");
        index.putArray("manifests").add(descriptor);
        return EngineJson.write(index);
    }

    private static ObjectNode descriptor(String type, String document) {
        return descriptor(type, digestOf(document), document.getBytes(StandardCharsets.UTF_8).length);
    }

    private static ObjectNode descriptor(String type, String digest, long size) {
        return EngineJson.object()
                .put("mediaType", MEDIA_TYPE + type)
                .put("digest", digest)
                .put("size", size);
    }

    private static String digestOf(String document) {
        return "sha256:" + Sha256.hex(document);
    }

    private static String blobPath(String digest) {
        return "blobs/" + digest.replace(':', '/');
    }

    private static void add(TarArchiveOutputStream tar, String path, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        add(tar, path, bytes.length, new ByteArrayInputStream(bytes));
    }

    private static void add(TarArchiveOutputStream tar, String path, long size, InputStream in) throws IOException {
        TarArchiveEntry entry = new TarArchiveEntry(path);
        entry.setSize(size);
        tar.putArchiveEntry(entry);
        in.transferTo(tar);
        tar.closeArchiveEntry();
    }
}
