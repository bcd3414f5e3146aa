package io.skep.provision.bundle;

import io.skep.provision.archive.ImageArchive.Image;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What is in a bundle, and by which sum each part is known.
 *
 * @param architecture of the hosts it is for
 */
public record BundleManifest(Architecture architecture, List<BundlePart> parts) {

    /** Where it is in a bundle. */
    static final String PATH = "manifest.json";

    /** Another number is for what an older skep could not read. */
    private static final int FORMAT = 1;

    private static final Pattern DIGEST = Pattern.compile("[0-9a-f]{64}");
    private static final JsonMapper JSON = JsonMapper.builder().build();

    public BundleManifest {
        parts = List.copyOf(parts);
    }

    /** The engine, whichever way it is packed; empty where there are only images. */
    public Optional<BundlePart> engine() {
        return parts.stream().filter(part -> part.kind() != BundlePart.Kind.IMAGE).findFirst();
    }

    /** The image archives. */
    public List<BundlePart> images() {
        return parts.stream().filter(part -> part.kind() == BundlePart.Kind.IMAGE).toList();
    }

    byte[] written() {
        ObjectNode document = JSON.createObjectNode().put("format", FORMAT).put("architecture", architecture.word());
        ArrayNode list = document.putArray("parts");
        for (BundlePart part : parts) {
            ArrayNode images = list.addObject()
                    .put("kind", part.kind().word())
                    .put("name", part.name())
                    .put("path", part.path())
                    .put("size", part.size())
                    .put("sha256", part.sha256())
                    .putArray("images");
            for (Image image : part.images()) {
                ArrayNode tags = images.addObject().put("id", image.id()).putArray("tags");
                image.tags().forEach(tags::add);
            }
        }
        return (JSON.writerWithDefaultPrettyPrinter().writeValueAsString(document) + "\n")
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Reads one. Sums and identifiers become parts of commands later, so nothing passes for one that is none. */
    static BundleManifest read(byte[] written) throws IOException {
        try {
            JsonNode document = JSON.readTree(written);
            if (document.path("format").asInt(0) != FORMAT) {
                throw new IOException("it is of a format that this skep does not know");
            }
            Architecture architecture = Architecture.of(
                            document.path("architecture").asString(""))
                    .orElseThrow(() -> new IOException("it is for a processor that this skep does not know"));
            List<BundlePart> parts = new ArrayList<>();
            for (JsonNode part : document.path("parts")) {
                parts.add(part(part));
            }
            return new BundleManifest(architecture, parts);
        } catch (JacksonException broken) {
            throw new IOException("its " + PATH + " cannot be read: " + broken.getOriginalMessage(), broken);
        }
    }

    private static BundlePart part(JsonNode part) throws IOException {
        String kind = part.path("kind").asString("");
        List<Image> images = new ArrayList<>();
        for (JsonNode image : part.path("images")) {
            String id = image.path("id").asString("");
            List<String> tags = image.path("tags")
                    .valueStream()
                    .map(tag -> tag.asString(""))
                    .toList();
            images.add(new Image(tags, "sha256:" + digest(id.replaceFirst("^sha256:", ""))));
        }
        return new BundlePart(
                Arrays.stream(BundlePart.Kind.values())
                        .filter(each -> each.word().equals(kind))
                        .findFirst()
                        .orElseThrow(() -> new IOException("it has a part of the unknown kind \"" + kind + "\"")),
                part.path("name").asString(""),
                part.path("path").asString(""),
                part.path("size").asLong(0),
                digest(part.path("sha256").asString("")),
                images);
    }

    private static String digest(String text) throws IOException {
        if (!DIGEST.matcher(text).matches()) {
            throw new IOException("its " + PATH + " has \"" + text + "\" where a SHA-256 belongs");
        }
        return text;
    }
}
