package io.skep.drivers.openstack;

import io.skep.drivers.CloudInit;
import io.skep.drivers.HostTag;
import io.skep.drivers.SshKey;
import io.skep.drivers.openstack.OpenStackMetadata.OpenPorts;
import io.skep.drivers.support.HostLabels;
import io.skep.drivers.support.ShortageException;
import io.skep.plans.remote.CapacityException;
import io.skep.plans.remote.RemoteException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * Builds the Nova request that creates a host. One request carries the whole configuration, so a server is never partly
 * configured.
 */
record ServerRequest(ResourceLookup lookup, OpenStackSettings settings, Map<String, String> storedSettings) {
    private static final String QUOTA_ADVICE = "Request a larger quota, or destroy resources that you no longer need.";

    /**
     * Returns the body of the request.
     *
     * @param authorizedKey the public SSH key that is authorized to log in
     */
    Map<String, Object> body(HostTag tag, String portId, String authorizedKey)
            throws RemoteException, InterruptedException {
        SshKey hostKey = SshKey.generate(tag.name());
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
        settings.zone().ifPresent(zone -> server.put("availability_zone", zone));
        settings.configDrive().ifPresent(drive -> server.put("config_drive", drive));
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
    CapacityException shortage(ShortageException error) throws RemoteException, InterruptedException {
        String region = lookup.client().location();
        Optional<String> resource = OpenStackErrors.networkResourceOf(error);
        if (resource.isPresent()) {
            return error.of(resource.get(), region, QUOTA_ADVICE);
        }
        String flavor = lookup.findFlavor(settings, lookup.findImage(settings.image()))
                .path("name")
                .asString("");
        // A quota applies to the project in the whole region, whereas capacity is specific to a zone.
        return error.code().equals(NovaServers.NO_VALID_HOST)
                ? error.of(
                        flavor,
                        settings.zone().orElse(region),
                        "Choose another zone or flavor, or run `skep apply` again later.")
                : error.of(flavor, region, QUOTA_ADVICE);
    }

    /** Returns the server's metadata, except for the host key, which is set once at creation. */
    OpenStackMetadata metadata(HostTag tag) {
        TreeMap<String, String> metadata = new TreeMap<>(settings.metadata());
        metadata.putAll(storedSettings);
        return new OpenStackMetadata(metadata)
                .withOpenPorts(OpenPorts.of(settings.openings()))
                .with(OpenStackMetadata.of(tag).entries());
    }

    private static Map<String, Object> bootVolume(String image, long gigabytes) {
        return Map.ofEntries(
                Map.entry("boot_index", 0),
                Map.entry("uuid", image),
                Map.entry("source_type", "image"),
                Map.entry("destination_type", "volume"),
                Map.entry("volume_size", gigabytes),
                Map.entry("delete_on_termination", true));
    }
}
