package io.skep.drivers.openstack;

import io.skep.drivers.CloudInit;
import io.skep.drivers.HostTag;
import io.skep.drivers.SshKey;
import io.skep.drivers.support.HostLabels;
import io.skep.plans.remote.CapacityShortage;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * Builds the Nova request that creates a host. One request carries the whole configuration, so a server is never partly
 * configured.
 */
record ServerRequest(ResourceLookup lookup, OpenStackSettings settings) {

    /**
     * Returns the body of the request.
     *
     * @param authorizedKey the public SSH key that is authorized to log in
     */
    Map<String, Object> body(HostTag tag, String portId, String authorizedKey)
            throws RemoteException, InterruptedException {
        SshKey hostKey = SshKey.make(tag.name());
        TreeMap<String, Object> server = new TreeMap<>();
        JsonNode image = lookup.findImage(settings.image());
        server.put("name", HostLabels.machineName(tag));
        server.put("flavorRef", lookup.findFlavor(settings, image).path("id").asString(""));
        server.put("networks", List.of(Map.of("port", portId)));
        server.put(
                "metadata",
                metadata(tag)
                        .with(Map.of(OpenStackMetadata.HOST_KEY, hostKey.publicLine()))
                        .entries());
        server.put(
                "user_data",
                settings.encodedUserData(new CloudInit(tag.name(), settings.user(), hostKey, authorizedKey)));
        settings.text("zone").ifPresent(zone -> server.put("availability_zone", zone));
        Values.boolOf(settings.entries(), "config_drive").ifPresent(drive -> server.put("config_drive", drive));
        String imageId = image.path("id").asString("");
        if (settings.diskInGigabytes().isPresent()) {
            server.put(
                    "block_device_mapping_v2",
                    List.of(bootVolume(imageId, settings.diskInGigabytes().get())));
        } else {
            server.put("imageRef", imageId);
        }
        return server;
    }

    /** Describes the shortage of capacity or quota that prevented this server from being created. */
    CapacityShortage shortage(OpenStackCapacityException error) throws RemoteException, InterruptedException {
        String flavor = lookup.findFlavor(settings, lookup.findImage(settings.image()))
                .path("name")
                .asString("");
        return error.shortage(flavor, lookup.client().location(), settings.text("zone"));
    }

    /** Returns the server's metadata, except for the host key, which is set once at creation. */
    OpenStackMetadata metadata(HostTag tag) {
        TreeMap<String, String> metadata = new TreeMap<>(Values.textMapOf(settings.entries(), "metadata"));
        settings.immutableSettings()
                .forEach((name, text) -> metadata.put(OpenStackMetadata.SETTING_PREFIX + name, text));
        return new OpenStackMetadata(metadata)
                .withOpenPorts(settings.openPorts())
                .with(OpenStackMetadata.of(tag).entries());
    }

    private static Map<String, Object> bootVolume(String image, long gigabytes) {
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
