package io.skep.drivers.openstack;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** A server as Nova shows it in detail. */
record NovaServer(JsonNode shown) {

    String id() {
        return shown.path("id").asString("");
    }

    String name() {
        return shown.path("name").asString("");
    }

    /** {@code ACTIVE}, {@code BUILD}, {@code SHUTOFF}, {@code ERROR} ... */
    String status() {
        return shown.path("status").asString("");
    }

    boolean runs() {
        return status().equals("ACTIVE");
    }

    /** Whether it could never be made: nothing was ever on it. */
    boolean stillborn() {
        return status().equals("ERROR")
                && shown.path("OS-SRV-USG:launched_at").asString("").isEmpty();
    }

    /** What Nova says of an error. */
    String fault() {
        return shown.path("fault").path("message").asString("Nova does not say why");
    }

    OpenStackMetadata marks() {
        TreeMap<String, String> metadata = new TreeMap<>();
        shown.path("metadata")
                .properties()
                .forEach(entry -> metadata.put(entry.getKey(), entry.getValue().asString("")));
        return new OpenStackMetadata(metadata);
    }

    /** Its own address on its network; of two the one of version 4. */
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

    /** The settings it was made with, as they are written on it. */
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
