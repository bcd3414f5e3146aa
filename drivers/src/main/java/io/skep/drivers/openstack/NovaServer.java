package io.skep.drivers.openstack;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** A server as returned by Nova's detailed view. */
record NovaServer(JsonNode shown) {

    String id() {
        return shown.path("id").asString("");
    }

    String name() {
        return shown.path("name").asString("");
    }

    /** Returns the Nova status, such as {@code ACTIVE}, {@code BUILD}, {@code SHUTOFF} or {@code ERROR}. */
    String status() {
        return shown.path("status").asString("");
    }

    boolean runs() {
        return status().equals("ACTIVE");
    }

    /** Returns whether the server failed before its first launch, in which case it holds no data. */
    boolean stillborn() {
        return status().equals("ERROR")
                && shown.path("OS-SRV-USG:launched_at").asString("").isEmpty();
    }

    /** Returns Nova's fault message. */
    String fault() {
        return shown.path("fault").path("message").asString("Nova gave no reason");
    }

    OpenStackMetadata marks() {
        TreeMap<String, String> metadata = new TreeMap<>();
        shown.path("metadata")
                .properties()
                .forEach(entry -> metadata.put(entry.getKey(), entry.getValue().asString("")));
        return new OpenStackMetadata(metadata);
    }

    /** Returns the server's fixed IP address, preferring IPv4. */
    Optional<String> fixedAddress() {
        Optional<String> found = Optional.empty();
        for (JsonNode network : shown.path("addresses")) {
            for (JsonNode address : network) {
                boolean fixed = !address.path("OS-EXT-IPS:type").asString("").equals("floating");
                if (fixed && (found.isEmpty() || address.path("version").asInt(4) == 4)) {
                    found = Optional.of(address.path("addr").asString(""));
                }
            }
        }
        return found;
    }

    /** Returns the settings that the server was created with, as stored in its metadata. */
    Entries settings() {
        TreeMap<String, Value> settings = new TreeMap<>();
        marks().metadata().forEach((key, text) -> {
            if (key.startsWith(OpenStackMetadata.SETTING)) {
                String name = key.substring(OpenStackMetadata.SETTING.length());
                settings.put(name, OpenStackSettings.read(name, text));
            }
        });
        return new Entries(settings);
    }

    Optional<String> setting(String name) {
        return Optional.ofNullable(marks().metadata().get(OpenStackMetadata.SETTING + name));
    }

    String user() {
        return setting("user").orElse(OpenStackSchema.USUAL_USER);
    }

    Optional<String> hostKey() {
        return Optional.of(marks().text(OpenStackMetadata.HOST_KEY)).filter(line -> !line.isEmpty());
    }
}
