package io.skep.drivers.openstack;

import io.skep.drivers.CloudInit;
import io.skep.drivers.HostTag;
import io.skep.drivers.SshKey;
import io.skep.plans.remote.CapacityShortage;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Values;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * Builds the Nova request that creates a host. One request carries the whole configuration, so a server is never partly
 * configured.
 */
record ServerRequest(ResourceLookup choices, OpenStackSettings settings) {

    /**
     * Returns the body of the request.
     *
     * @param loginLine the public SSH key that is authorized to log in
     */
    Map<String, Object> asked(HostTag tag, String port, String loginLine) throws RemoteException, InterruptedException {
        SshKey hostKey = SshKey.make(tag.name());
        TreeMap<String, Object> server = new TreeMap<>();
        JsonNode image = choices.image(settings.image());
        server.put("name", OpenStackMetadata.nameOf(tag));
        server.put("flavorRef", choices.flavor(settings).path("id").asString(""));
        server.put("networks", List.of(Map.of("port", port)));
        server.put(
                "metadata",
                metadata(tag).with(Map.of(OpenStackMetadata.HOST_KEY, hostKey.publicLine())).metadata());
        server.put("user_data", userData(new CloudInit(tag.name(), settings.user(), hostKey, loginLine)));
        settings.text("zone").ifPresent(zone -> server.put("availability_zone", zone));
        Values.boolOf(settings.written(), "config_drive").ifPresent(drive -> server.put("config_drive", drive));
        String id = image.path("id").asString("");
        if (settings.diskInGigabytes().isPresent()) {
            server.put(
                    "block_device_mapping_v2",
                    List.of(volume(id, settings.diskInGigabytes().get())));
        } else {
            server.put("imageRef", id);
        }
        return server;
    }

    /** Describes the shortage of capacity or quota that prevented this server from being created. */
    CapacityShortage shortage(OpenStackCapacityException lacking) throws RemoteException, InterruptedException {
        String flavor = choices.flavor(settings).path("name").asString("");
        return lacking.shortage(flavor, choices.cloud().place(), settings.text("zone"));
    }

    /** Returns the server's metadata, except for the host key, which is set once at creation. */
    OpenStackMetadata metadata(HostTag tag) {
        TreeMap<String, String> metadata = new TreeMap<>(Values.textMapOf(settings.written(), "metadata"));
        settings.lasting().forEach((name, text) -> metadata.put(OpenStackMetadata.SETTING + name, text));
        metadata.put(OpenStackMetadata.OPENINGS, OpenPorts.text(settings.openings()));
        return new OpenStackMetadata(metadata).with(OpenStackMetadata.of(tag).metadata());
    }

    private String userData(CloudInit init) {
        String text = settings.text("user_data").map(init::userData).orElseGet(init::userData);
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static Map<String, Object> volume(String image, long gigabytes) {
        return Map.of(
                "boot_index",
                0,
                "uuid",
                image,
                "source_type",
                "image",
                "destination_type",
                "volume",
                "volume_size",
                gigabytes,
                "delete_on_termination",
                true);
    }
}
