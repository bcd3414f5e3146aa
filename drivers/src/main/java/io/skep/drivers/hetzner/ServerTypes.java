package io.skep.drivers.hetzner;

import io.skep.drivers.support.SizeCatalog;
import io.skep.drivers.support.SizeCatalog.Hardware;
import io.skep.drivers.support.SizeCatalog.Size;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** Hetzner's server types, and where each can be ordered at a time. */
record ServerTypes(List<JsonNode> types, Instant now) {

    /** That of the usual type. Arm is cheaper at times, but not every container image is built for it. */
    private static final Hardware MINIMUM = new Hardware("x86", 2, 4, 40);

    static ServerTypes read(HetznerClient client) throws RemoteException, InterruptedException {
        return new ServerTypes(
                client.all("server_types", ""),
                client.channel().waiting().clock().instant());
    }

    Optional<String> choose(String location, Optional<String> previous) {
        return catalog().choose(location, previous, MINIMUM);
    }

    /** Throws if a type cannot be ordered in a location. Returns a warning if that will soon be so. */
    Optional<String> checkOnSale(JsonNode type, String location) {
        String name = type.path("name").asString("");
        JsonNode offer = type.path("locations")
                .valueStream()
                .filter(candidate -> candidate.path("name").asString("").equals(location))
                .findFirst()
                .orElseThrow(() -> refusal("Hetzner does not offer", name, location));
        Optional<Instant> end = endOfSale(offer);
        if (end.filter(now::isAfter).isPresent()) {
            throw refusal("Hetzner has retired", name, location);
        }
        if (!offer.path("available").asBoolean(true)) {
            throw refusal("Hetzner is currently out of", name, location);
        }
        return end.map(time -> "The server_type " + name + " is deprecated in " + location
                + ". Hetzner creates no such servers after " + time + ".");
    }

    private UserError refusal(String reason, String name, String location) {
        return new UserError(reason + " the server_type " + name + " in " + location + ". "
                + catalog().alternatives(name, location) + " Set another server_type or location.");
    }

    private static Optional<Instant> endOfSale(JsonNode offer) {
        return Optional.of(offer.at("/deprecation/unavailable_after").asString(""))
                .filter(text -> !text.isEmpty())
                .map(text -> OffsetDateTime.parse(text).toInstant());
    }

    private SizeCatalog catalog() {
        return new SizeCatalog(types.stream().map(ServerTypes::toSize).toList());
    }

    /** Leaves out the locations where the type is deprecated, so that skep neither chooses nor suggests it there. */
    private static Size toSize(JsonNode type) {
        Map<String, Double> prices = new TreeMap<>();
        for (JsonNode offer : type.path("locations")) {
            if (offer.path("available").asBoolean(true) && endOfSale(offer).isEmpty()) {
                String location = offer.path("name").asString("");
                prices.put(location, monthlyPrice(type, location));
            }
        }
        Hardware hardware = new Hardware(
                type.path("architecture").asString(""),
                type.path("cores").asInt(0),
                type.path("memory").asDouble(0),
                type.path("disk").asInt(0));
        return new Size(type.path("name").asString(""), hardware, prices);
    }

    private static double monthlyPrice(JsonNode type, String location) {
        return type.path("prices")
                .valueStream()
                .filter(price -> price.path("location").asString("").equals(location))
                .map(price -> price.at("/price_monthly/net").asDouble(Double.MAX_VALUE))
                .findFirst()
                .orElse(Double.MAX_VALUE);
    }
}
