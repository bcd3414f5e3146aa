package io.skep.drivers.openstack;

import io.skep.drivers.openstack.OpenStackClient.Service;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Resolves the images, flavors, networks and security groups that settings refer to. */
record ResourceLookup(OpenStackClient cloud) {

    /** Returns the image with the given ID or name, or the newest image whose name matches the pattern. */
    JsonNode image(String written) throws RemoteException, InterruptedException {
        List<JsonNode> images = cloud.list(Service.COMPUTE, "/images/detail?status=ACTIVE", "images");
        Pattern pattern = Pattern.compile("\\Q" + written.replace("*", "\\E.*\\Q") + "\\E");
        return images.stream()
                .filter(image -> text(image, "id").equals(written)
                        || pattern.matcher(text(image, "name")).matches())
                .max(Comparator.comparing(image -> text(image, "created")))
                .orElseThrow(() -> missing("image", written, images));
    }

    /** Returns the configured flavor, or the smallest one with enough CPUs and memory. */
    JsonNode flavor(OpenStackSettings settings) throws RemoteException, InterruptedException {
        List<JsonNode> flavors = cloud.list(Service.COMPUTE, "/flavors/detail", "flavors");
        Optional<String> written = settings.text("flavor");
        if (written.isPresent()) {
            return named("flavor", written.get(), flavors);
        }
        return flavors.stream()
                .filter(flavor -> flavor.path("vcpus").asLong(0) >= settings.cpus()
                        && flavor.path("ram").asLong(0) >= settings.memoryInMegabytes())
                .min(Comparator.<JsonNode>comparingLong(
                                flavor -> flavor.path("ram").asLong(0))
                        .thenComparingLong(flavor -> flavor.path("vcpus").asLong(0))
                        .thenComparingLong(flavor -> flavor.path("disk").asLong(0))
                        .thenComparing(flavor -> text(flavor, "id")))
                .orElseThrow(() -> missing(
                        "flavor", settings.cpus() + " cpus and " + settings.memoryInMegabytes() + " MiB", flavors));
    }

    /** Returns the ID of the configured network, or of the project's only internal network. */
    String network(Optional<String> written) throws RemoteException, InterruptedException {
        List<JsonNode> networks = cloud.list(Service.NETWORK, "/networks", "networks");
        if (written.isPresent()) {
            return text(named("network", written.get(), networks), "id");
        }
        List<JsonNode> inner = networks.stream()
                .filter(network -> !network.path("router:external").asBoolean(false))
                .toList();
        if (inner.size() != 1) {
            throw new UserError("Cannot choose a network, because the project has " + inner.size() + " internal networks. Set network = \"...\" to one of: " + names(networks) + ".");
        }
        return text(inner.getFirst(), "id");
    }

    String pool(String written) throws RemoteException, InterruptedException {
        List<JsonNode> outside = cloud.list(Service.NETWORK, "/networks?router:external=true", "networks");
        return text(named("floating_pool", written, outside), "id");
    }

    String group(String written) throws RemoteException, InterruptedException {
        List<JsonNode> groups = cloud.list(Service.NETWORK, "/security-groups", "security_groups");
        return text(named("security group", written, groups), "id");
    }

    private static JsonNode named(String kind, String written, List<JsonNode> all) {
        List<JsonNode> fitting = all.stream()
                .filter(each ->
                        text(each, "id").equals(written) || text(each, "name").equals(written))
                .toList();
        if (fitting.size() > 1) {
            String ids = fitting.stream().map(each -> text(each, "id")).collect(Collectors.joining(", "));
            throw new UserError("The " + kind + " name \"" + written + "\" matches " + fitting.size() + " resources. Use one of these IDs instead: " + ids + ".");
        }
        if (fitting.isEmpty()) {
            throw missing(kind, written, all);
        }
        return fitting.getFirst();
    }

    private static UserError missing(String kind, String written, List<JsonNode> all) {
        return new UserError("The OpenStack cloud has no " + kind + " \"" + written + "\". Available: " + names(all) + ".");
    }

    private static String names(List<JsonNode> all) {
        return all.isEmpty()
                ? "none"
                : all.stream()
                        .map(each -> text(each, "name"))
                        .sorted()
                        .limit(20)
                        .collect(Collectors.joining(", "));
    }

    private static String text(JsonNode node, String name) {
        return node.path(name).asString("");
    }
}
