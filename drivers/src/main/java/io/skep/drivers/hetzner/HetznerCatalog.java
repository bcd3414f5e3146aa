package io.skep.drivers.hetzner;

import io.skep.drivers.CloudAccount;
import io.skep.drivers.hetzner.ServerTypes.ServerType;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.NameSuggester;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/** Checks that the location, network, server type and image of a host exist at Hetzner, and fit together. Read-only. */
record HetznerCatalog(HetznerClient client) {

    CloudAccount check(HetznerSettings settings) throws RemoteException, InterruptedException {
        ServerTypes types = ServerTypes.read(client);
        List<String> warnings = new ArrayList<>();
        String location = settings.location();
        String zone = location.isEmpty()
                ? ""
                : named("locations", "location", location).path("network_zone").asString("");
        boolean routed = !settings.network().isEmpty() && checkNetwork(settings.network(), zone);
        if (!settings.publicAddress() && !routed) {
            warnings.add(
                    "A server without a public address may be unable to download packages and images. Set network to one that routes 0.0.0.0/0 to a NAT gateway.");
        }
        String architecture = "";
        if (!settings.serverType().isEmpty()) {
            ServerType type = choose(types.types(), ServerType::name, "server_type", settings.serverType());
            architecture = type.hardware().architecture();
            if (!location.isEmpty()) {
                types.checkOnSale(type, location).ifPresent(warnings::add);
            }
        }
        if (!settings.image().isEmpty()) {
            checkImage(settings.image(), architecture);
        }
        // The API does not tell a project's name.
        return new CloudAccount("the Hetzner Cloud project of HCLOUD_TOKEN", warnings);
    }

    /**
     * Fails unless the network exists and has a subnet in the network zone. An empty {@code zone}
     * is not known yet, and is not checked.
     *
     * @return whether the network has a default route
     */
    private boolean checkNetwork(String name, String zone) throws RemoteException, InterruptedException {
        JsonNode network = named("networks", "network", name);
        if (!zone.isEmpty()
                && network.path("subnets")
                        .valueStream()
                        .noneMatch(subnet ->
                                subnet.path("network_zone").asString("").equals(zone))) {
            throw new UserError("The Hetzner network \"" + name + "\" has no subnet in " + zone
                    + ", the network zone of this location. Add one, or choose another network or location.");
        }
        return network.path("routes")
                .valueStream()
                .anyMatch(route -> route.path("destination").asString("").equals("0.0.0.0/0"));
    }

    /**
     * Fails unless the image, given by name or numeric ID, exists for the architecture. An empty
     * architecture matches any.
     */
    private void checkImage(String image, String architecture) throws RemoteException, InterruptedException {
        if (!image.matches("[0-9]+")) {
            String query = "include_deprecated=true" + (architecture.isEmpty() ? "" : "&architecture=" + architecture);
            String setting = architecture.isEmpty() ? "image" : "image for " + architecture + " servers";
            choose(client.all("images", query), HetznerCatalog::nameOf, setting, image);
        } else if (client.find("/images/" + image)
                .filter(found -> architecture.isEmpty()
                        || found.at("/image/architecture").asString("").equals(architecture))
                .isEmpty()) {
            throw new UserError(
                    "The Hetzner project has no image " + image + " for this server_type. Run `hcloud image list`.");
        }
    }

    /**
     * Returns the item with this name in an API collection. If there is none, the error names
     * {@code setting}.
     */
    JsonNode named(String collection, String setting, String name) throws RemoteException, InterruptedException {
        return choose(client.all(collection, ""), HetznerCatalog::nameOf, setting, name);
    }

    private static String nameOf(JsonNode item) {
        return item.path("name").asString("");
    }

    /** Returns the choice with this name, or throws an error that lists the valid names. */
    private static <T> T choose(List<T> choices, Function<T, String> toName, String setting, String name) {
        List<String> names = choices.stream().map(toName).toList();
        if (!names.contains(name)) {
            List<String> valid = names.stream()
                    .filter(each -> !each.isEmpty())
                    .distinct()
                    .sorted()
                    .toList();
            throw new UserError("\"" + name + "\" is not a valid " + setting + " at Hetzner. "
                    + NameSuggester.hint(name, valid).map(hint -> hint + " ").orElse("")
                    + (valid.isEmpty() ? "The project has none." : "Valid values: " + String.join(", ", valid) + "."));
        }
        return choices.get(names.indexOf(name));
    }
}
