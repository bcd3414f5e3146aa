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

/** Finds what settings name in a cloud: images, flavors, networks, groups. */
record ResourceLookup(OpenStackClient cloud) {

    /** The image of an id or name, or the newest whose name fits a pattern. */
    JsonNode image(String written) throws RemoteException, InterruptedException {
        List<JsonNode> images = cloud.list(Service.COMPUTE, "/images/detail?status=ACTIVE", "images");
        Pattern pattern = Pattern.compile("\\Q" + written.replace("*", "\\E.*\\Q") + "\\E");
        return images.stream()
                .filter(image -> text(image, "id").equals(written)
                        || pattern.matcher(text(image, "name")).matches())
                .max(Comparator.comparing(image -> text(image, "created")))
                .orElseThrow(() -> missing("image", written, images));
    }

    /** The flavor that is written, or the smallest with enough processors and memory. */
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

    /** The network that is written, or the only one that is not a way out. */
    String network(Optional<String> written) throws RemoteException, InterruptedException {
        List<JsonNode> networks = cloud.list(Service.NETWORK, "/networks", "networks");
        if (written.isPresent()) {
            return text(named("network", written.get(), networks), "id");
        }
        List<JsonNode> inner = networks.stream()
                .filter(network -> !network.path("router:external").asBoolean(false))
                .toList();
        if (inner.size() != 1) {
            throw new UserError("The project has " + inner.size() + " networks; write which: network = \"...\", one of "
                    + names(networks) + ".");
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
            throw new UserError("There are " + fitting.size() + " of the " + kind + " \"" + written
                    + "\"; write the id of one: " + ids + ".");
        }
        if (fitting.isEmpty()) {
            throw missing(kind, written, all);
        }
        return fitting.getFirst();
    }

    private static UserError missing(String kind, String written, List<JsonNode> all) {
        return new UserError("The OpenStack cloud has no " + kind + " \"" + written + "\"; it has " + names(all) + ".");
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
