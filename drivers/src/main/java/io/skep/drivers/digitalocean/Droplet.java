package io.skep.drivers.digitalocean;

import io.skep.drivers.support.CloudAccess;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** A Droplet as returned by the DigitalOcean API. */
record Droplet(JsonNode json) {

    String id() {
        return json.path("id").asString("");
    }

    String name() {
        return json.path("name").asString("");
    }

    /** Returns {@code new}, {@code active}, {@code off} or {@code archive}. */
    String status() {
        return json.path("status").asString("");
    }

    boolean isRunning() {
        return status().equals("active");
    }

    /** Returns whether an action is in progress, during which the API refuses others. */
    boolean isLocked() {
        return json.path("locked").asBoolean(false);
    }

    List<String> tags() {
        return json.path("tags").valueStream().map(tag -> tag.asString("")).toList();
    }

    /** Returns the IPv4 address on the {@code public} or {@code private} network. */
    Optional<String> address(String networkType) {
        return json.path("networks")
                .path("v4")
                .valueStream()
                .filter(network -> network.path("type").asString("").equals(networkType))
                .map(network -> network.path("ip_address").asString(""))
                .findFirst();
    }

    /**
     * Returns the settings that can be observed, under their names in the topology. Omits an image that no longer has a
     * slug.
     */
    Entries observedSettings(DropletSettings configured) {
        TreeMap<String, Value> settings = new TreeMap<>();
        settings.put("region", Values.text(json.path("region").path("slug").asString("")));
        settings.put("size", Values.text(json.path("size_slug").asString("")));
        JsonNode imageJson = json.path("image");
        String image = imageJson.path("id").asString("").equals(configured.image())
                ? configured.image()
                : imageJson.path("slug").asString("");
        if (!image.isEmpty()) {
            settings.put("image", Values.text(image));
        }
        return new Entries(settings).overlaidWith(configured.publicAddress() ? Entries.NONE : CloudAccess.PRIVATE_ONLY);
    }
}
