package io.skep.drivers.digitalocean;

import io.skep.drivers.digitalocean.FakeDigitalOcean.ApiError;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The fields and tag names that DigitalOcean accepts in a request. */
final class RequestFields {
    private static final Map<String, Set<String>> ALLOWED_FIELDS = Map.of(
            "tag",
            Set.of("name"),
            "ssh_key",
            Set.of("name", "public_key"),
            "firewall",
            Set.of("name", "tags", "droplet_ids", "inbound_rules", "outbound_rules"),
            "droplet",
            Set.of(
                    "name",
                    "region",
                    "size",
                    "image",
                    "ssh_keys",
                    "backups",
                    "ipv6",
                    "monitoring",
                    "tags",
                    "user_data",
                    "public_networking",
                    "vpc_uuid"));

    private RequestFields() {}

    static void rejectInvalid(String kind, JsonNode body) {
        Set<String> allowed = Objects.requireNonNull(ALLOWED_FIELDS.get(kind), kind);
        body.properties().forEach(entry -> {
            if (!allowed.contains(entry.getKey())) {
                throw new ApiError(422, "unprocessable_entity", entry.getKey() + " is not a permitted attribute");
            }
        });
        Stream.concat(body.path("tags").valueStream(), kind.equals("tag") ? Stream.of(body.path("name")) : Stream.of())
                .forEach(tag -> {
                    if (!tag.asString().matches("[a-zA-Z0-9_:-]{1,255}")) {
                        throw new ApiError(
                                422,
                                "unprocessable_entity",
                                "Tag names may only include letters, numbers, colons, dashes and underscores");
                    }
                });
    }
}
