package io.skep.drivers.digitalocean;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** A Droplet as returned by the DigitalOcean API. */
record Droplet(JsonNode shown) {

    String id() {
        return shown.path("id").asString("");
    }

    String name() {
        return shown.path("name").asString("");
    }

    /** Returns {@code new}, {@code active}, {@code off} or {@code archive}. */
    String status() {
        return shown.path("status").asString("");
    }

    boolean runs() {
        return status().equals("active");
    }

    List<String> tags() {
        return shown.path("tags").valueStream().map(tag -> tag.asString("")).toList();
    }

    /** Returns the IPv4 address on the {@code public} or {@code private} network. */
    Optional<String> address(String side) {
        return shown.path("networks")
                .path("v4")
                .valueStream()
                .filter(network -> network.path("type").asString("").equals(side))
                .map(network -> network.path("ip_address").asString(""))
                .findFirst();
    }

    /**
     * Returns the settings that can be observed, under their names in the topology. Omits an image that no longer has a
     * slug.
     */
    Entries settings(DropletSettings written) {
        TreeMap<String, Value> settings = new TreeMap<>();
        settings.put("region", Values.text(shown.path("region").path("slug").asString("")));
        settings.put("size", Values.text(shown.path("size_slug").asString("")));
        JsonNode from = shown.path("image");
        String image = from.path("id").asString("").equals(written.image())
                ? written.image()
                : from.path("slug").asString("");
        if (!image.isEmpty()) {
            settings.put("image", Values.text(image));
        }
        return new Entries(settings);
    }
}
