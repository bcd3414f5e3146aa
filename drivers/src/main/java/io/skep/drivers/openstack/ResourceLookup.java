package io.skep.drivers.openstack;

import io.skep.drivers.openstack.OpenStackClient.Service;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.NameSuggester;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Resolves the images, flavors, networks and security groups that settings refer to. */
record ResourceLookup(OpenStackClient client) {

    /** Returns the image with the given ID or name, or the newest image whose name matches the pattern. */
    JsonNode findImage(String nameOrId) throws RemoteException, InterruptedException {
        List<JsonNode> images = client.list("/images/detail?status=ACTIVE", "images");
        Pattern pattern = Pattern.compile("\\Q" + nameOrId.replace("*", "\\E.*\\Q") + "\\E");
        return withDiskSize(images.stream()
                .filter(image -> text(image, "id").equals(nameOrId)
                        || pattern.matcher(text(image, "name")).matches())
                .max(Comparator.comparing(image -> text(image, "created")))
                .orElseThrow(() -> notFound("image", nameOrId, names(images))));
    }

    /** Raises the image's minimum disk to its unpacked size, which only Glance tells. Few uploads state a minimum. */
    private JsonNode withDiskSize(JsonNode image) throws RemoteException, InterruptedException {
        long bytes = client.findIfOffered(Service.IMAGE, "/images/" + text(image, "id"))
                .map(details -> details.path("virtual_size").asLong(0))
                .orElse(0L);
        long minimum = Math.max(image.path("minDisk").asLong(0), Math.ceilDiv(bytes, 1 << 30));
        return ((ObjectNode) image).put("minDisk", minimum);
    }

    /** Returns the configured flavor, or the smallest one with enough CPUs and memory that can boot the image. */
    JsonNode findFlavor(OpenStackSettings settings, JsonNode image) throws RemoteException, InterruptedException {
        List<JsonNode> flavors = client.list("/flavors/detail", "flavors");
        Optional<String> nameOrId = settings.flavor();
        if (nameOrId.isPresent()) {
            return findByNameOrId("flavor", nameOrId.get(), flavors);
        }
        return flavors.stream()
                .filter(flavor -> flavor.path("vcpus").asLong(0) >= settings.cpus()
                        && flavor.path("ram").asLong(0) >= settings.memoryInMegabytes())
                .filter(flavor -> misfit(settings, flavor, image).isEmpty())
                // By default, only administrators may boot a flavor without a disk from an image.
                .min(Comparator.<JsonNode, Boolean>comparing(
                                flavor -> settings.diskInGigabytes().isEmpty()
                                        && flavor.path("disk").asLong(0) == 0)
                        .thenComparingLong(flavor -> flavor.path("ram").asLong(0))
                        .thenComparingLong(flavor -> flavor.path("vcpus").asLong(0))
                        .thenComparingLong(flavor -> flavor.path("disk").asLong(0))
                        .thenComparing(flavor -> text(flavor, "id")))
                .orElseThrow(() -> notFound(
                        "flavor",
                        settings.cpus() + " cpus and " + settings.memoryInMegabytes() + " MiB",
                        names(flavors)));
    }

    /** Returns the ID of the configured network, or of the project's only internal network. */
    String findNetworkId(Optional<String> nameOrId) throws RemoteException, InterruptedException {
        List<JsonNode> networks = client.neutron().list("/networks", "networks");
        if (nameOrId.isPresent()) {
            return text(findByNameOrId("network", nameOrId.get(), networks), "id");
        }
        List<JsonNode> internal = networks.stream()
                .filter(network -> !network.path("router:external").asBoolean(false))
                .toList();
        if (internal.size() != 1) {
            throw new UserError("Cannot choose a network, because the project has " + internal.size()
                    + " internal networks. Set network = \"...\" to one of: " + formatNames(names(networks)) + ".");
        }
        return text(internal.getFirst(), "id");
    }

    String findFloatingPoolId(String nameOrId) throws RemoteException, InterruptedException {
        List<JsonNode> external = client.neutron().list("/networks?router:external=true", "networks");
        return text(findByNameOrId("floating_pool", nameOrId, external), "id");
    }

    String findSecurityGroupId(String nameOrId) throws RemoteException, InterruptedException {
        List<JsonNode> groups = client.neutron().list("/security-groups", "security_groups");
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
            throw notFound(kind, nameOrId, names(candidates));
        }
        return matches.getFirst();
    }

    private static String text(JsonNode node, String name) {
        return node.path(name).asString("");
    }

    /** Explains why a server of this flavor cannot boot the image, if it cannot. */
    static Optional<String> misfit(OpenStackSettings settings, JsonNode flavor, JsonNode image) {
        String needs = "The image \"" + text(image, "name") + "\" needs ";
        long memory = image.path("minRam").asLong(0);
        if (flavor.path("ram").asLong(0) < memory) {
            return Optional.of(needs + memory + " MiB of memory, more than flavor \"" + text(flavor, "name")
                    + "\" has. Set a larger flavor.");
        }
        long disk = settings.diskInGigabytes().orElse(flavor.path("disk").asLong(0));
        long minimum = image.path("minDisk").asLong(0);
        // A flavor's disk of 0 takes the size of the image.
        return disk > 0 && disk < minimum
                ? Optional.of(needs + "a disk of " + minimum + " GiB, but would get " + disk
                        + " GiB. Set disk_size = \"" + minimum + "g\" or more.")
                : Optional.empty();
    }

    static UserError notFound(String kind, String value, List<String> names) {
        return new UserError("The OpenStack cloud has no " + kind + " \"" + value + "\"."
                + NameSuggester.closest(value, names)
                        .map(name -> " Did you mean \"" + name + "\"?")
                        .orElse("") + " Available: " + formatNames(names) + ".");
    }

    private static List<String> names(List<JsonNode> resources) {
        return resources.stream().map(resource -> text(resource, "name")).toList();
    }

    private static String formatNames(List<String> names) {
        return names.isEmpty() ? "none" : names.stream().sorted().limit(20).collect(Collectors.joining(", "));
    }
}
