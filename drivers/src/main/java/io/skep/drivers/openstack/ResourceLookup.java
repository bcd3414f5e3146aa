package io.skep.drivers.openstack;

import io.skep.drivers.openstack.OpenStackClient.ServiceType;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Resolves the images, flavors, networks and security groups that settings refer to. */
record ResourceLookup(OpenStackClient client) {

    /** Returns the image with the given ID or name, or the newest image whose name matches the pattern. */
    JsonNode findImage(String nameOrId) throws RemoteException, InterruptedException {
        List<JsonNode> images = client.list(ServiceType.COMPUTE, "/images/detail?status=ACTIVE", "images");
        Pattern pattern = Pattern.compile("\\Q" + nameOrId.replace("*", "\\E.*\\Q") + "\\E");
        return images.stream()
                .filter(image -> text(image, "id").equals(nameOrId)
                        || pattern.matcher(text(image, "name")).matches())
                .max(Comparator.comparing(image -> text(image, "created")))
                .orElseThrow(() -> notFound("image", nameOrId, images));
    }

    /** Returns the configured flavor, or the smallest one with enough CPUs and memory. */
    JsonNode findFlavor(OpenStackSettings settings) throws RemoteException, InterruptedException {
        List<JsonNode> flavors = client.list(ServiceType.COMPUTE, "/flavors/detail", "flavors");
        Optional<String> nameOrId = settings.text("flavor");
        if (nameOrId.isPresent()) {
            return findByNameOrId("flavor", nameOrId.get(), flavors);
        }
        return flavors.stream()
                .filter(flavor -> flavor.path("vcpus").asLong(0) >= settings.cpus()
                        && flavor.path("ram").asLong(0) >= settings.memoryInMegabytes())
                .min(Comparator.<JsonNode>comparingLong(
                                flavor -> flavor.path("ram").asLong(0))
                        .thenComparingLong(flavor -> flavor.path("vcpus").asLong(0))
                        .thenComparingLong(flavor -> flavor.path("disk").asLong(0))
                        .thenComparing(flavor -> text(flavor, "id")))
                .orElseThrow(() -> notFound(
                        "flavor", settings.cpus() + " cpus and " + settings.memoryInMegabytes() + " MiB", flavors));
    }

    /** Returns the ID of the configured network, or of the project's only internal network. */
    String findNetworkId(Optional<String> nameOrId) throws RemoteException, InterruptedException {
        List<JsonNode> networks = client.list(ServiceType.NETWORK, "/networks", "networks");
        if (nameOrId.isPresent()) {
            return text(findByNameOrId("network", nameOrId.get(), networks), "id");
        }
        List<JsonNode> internal = networks.stream()
                .filter(network -> !network.path("router:external").asBoolean(false))
                .toList();
        if (internal.size() != 1) {
            throw new UserError("Cannot choose a network, because the project has " + internal.size()
                    + " internal networks. Set network = \"...\" to one of: " + formatNames(networks) + ".");
        }
        return text(internal.getFirst(), "id");
    }

    String findFloatingPoolId(String nameOrId) throws RemoteException, InterruptedException {
        List<JsonNode> external = client.list(ServiceType.NETWORK, "/networks?router:external=true", "networks");
        return text(findByNameOrId("floating_pool", nameOrId, external), "id");
    }

    String findSecurityGroupId(String nameOrId) throws RemoteException, InterruptedException {
        List<JsonNode> groups = client.list(ServiceType.NETWORK, "/security-groups", "security_groups");
        return text(findByNameOrId("security group", nameOrId, groups), "id");
    }

    private static JsonNode findByNameOrId(String kind, String nameOrId, List<JsonNode> candidates) {
        List<JsonNode> matches = candidates.stream()
                .filter(candidate -> text(candidate, "id").equals(nameOrId)
                        || text(candidate, "name").equals(nameOrId))
                .toList();
        if (matches.size() > 1) {
            String ids =
                    matches.stream().map(candidate -> text(candidate, "id")).collect(Collectors.joining(", "));
            throw new UserError("The " + kind + " name \"" + nameOrId + "\" matches " + matches.size()
                    + " resources. Use one of these IDs instead: " + ids + ".");
        }
        if (matches.isEmpty()) {
            throw notFound(kind, nameOrId, candidates);
        }
        return matches.getFirst();
    }

    private static UserError notFound(String kind, String nameOrId, List<JsonNode> candidates) {
        return new UserError("The OpenStack cloud has no " + kind + " \"" + nameOrId + "\". Available: "
                + formatNames(candidates) + ".");
    }

    private static String formatNames(List<JsonNode> candidates) {
        return candidates.isEmpty()
                ? "none"
                : candidates.stream()
                        .map(candidate -> text(candidate, "name"))
                        .sorted()
                        .limit(20)
                        .collect(Collectors.joining(", "));
    }

    private static String text(JsonNode node, String name) {
        return node.path(name).asString("");
    }
}
