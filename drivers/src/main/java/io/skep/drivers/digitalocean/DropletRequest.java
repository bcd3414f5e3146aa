package io.skep.drivers.digitalocean;

import io.skep.drivers.CloudInit;
import io.skep.drivers.HostTag;
import io.skep.drivers.SshKey;
import io.skep.plans.failure.UserError;
import io.skep.plans.text.value.Values;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Builds the request that creates a host's Droplet. */
record DropletRequest(HostTag tag, DropletSettings settings, String authorizedKey) {

    /** Removes the emailed root password and its expiry, for a Droplet without a registered key. */
    private static final String CLEAR_ROOT_PASSWORD = """
            #!/bin/sh
            usermod -p '*' root && chage -d "$(date +%F)" -M -1 root
            """;

    /** Returns the body of the request, with a new host key. */
    Map<String, Object> body(Optional<String> registeredKey) {
        SshKey hostKey = SshKey.make(tag.name());
        List<String> tags = new ArrayList<>(Values.textsOf(settings.entries(), "tags"));
        tags.addAll(List.of(
                DropletTags.of(tag.owner()), DropletTags.of(tag), DropletTags.hostKeyTag(tag, hostKey.publicLine())));
        List<Object> keys = Stream.concat(
                        registeredKey.stream(), Values.textsOf(settings.entries(), "ssh_keys").stream())
                .distinct()
                .map(DropletRequest::idOrName)
                .toList();
        TreeMap<String, Object> request = new TreeMap<>(Map.of(
                "name", Droplets.nameOf(tag),
                "region", settings.text("region", ""),
                "size", settings.size(),
                "image", idOrName(settings.image()),
                "tags", tags,
                "ssh_keys", keys,
                "user_data", userData(hostKey, keys.isEmpty())));
        Values.textOf(settings.entries(), "vpc").ifPresent(vpc -> request.put("vpc_uuid", vpc));
        for (String name : List.of("ipv6", "backups", "monitoring")) {
            settings.bool(name).ifPresent(enabled -> request.put(name, enabled));
        }
        return request;
    }

    private String userData(SshKey hostKey, boolean rootHasPassword) {
        List<String> parts = new ArrayList<>();
        if (rootHasPassword) {
            if (settings.user().equals("root")) {
                throw new UserError("Host " + tag.name() + " cannot use user = \"root\": the token may not register SSH"
                        + " keys, so root would get an expired password. Use a token with the ssh_key scopes, or remove"
                        + " the setting.");
            }
            parts.add(CLEAR_ROOT_PASSWORD);
        }
        Values.textOf(settings.entries(), "user_data").ifPresent(parts::add);
        CloudInit cloudInit = new CloudInit(tag.name(), settings.user(), hostKey, authorizedKey);
        String userData = parts.isEmpty() ? cloudInit.userData() : cloudInit.userData(parts.toArray(String[]::new));
        int size = userData.getBytes(StandardCharsets.UTF_8).length;
        if (size > DropletSettings.MAX_USER_DATA_BYTES) {
            throw new UserError("The user data of host " + tag.name() + " has " + size
                    + " bytes including skep's own, and DigitalOcean allows 64 KiB. Shorten user_data.");
        }
        return userData;
    }

    /** The API takes IDs as numbers, and slugs and fingerprints as strings. */
    private static Object idOrName(String value) {
        return value.matches("[0-9]{1,18}") ? Long.valueOf(value) : value;
    }
}
