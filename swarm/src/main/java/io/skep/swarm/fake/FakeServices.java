package io.skep.swarm.fake;

import io.skep.plans.hcl.net.Cidr;
import io.skep.swarm.engineapi.document.ServiceMode;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Validates and normalizes a service spec as a swarm does. Managers support fewer mount options than engines: they
 * silently drop most unsupported options and reject the rest.
 *
 * <p>Sources: daemon/cluster/convert/container.go in moby 29.7, and manager/controlapi/service.go in SwarmKit.
 */
final class FakeServices {

    private static final String CONTAINER_SPEC_POINTER = "/TaskTemplate/ContainerSpec";
    private static final Set<String> MOUNT_TYPES = Set.of("bind", "volume", "tmpfs", "npipe", "cluster");
    private static final List<String> SUPPORTED_MOUNT_FIELDS =
            List.of("Type", "Source", "Target", "ReadOnly", "BindOptions", "VolumeOptions", "TmpfsOptions");

    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9]([-_a-zA-Z0-9]*[a-zA-Z0-9])?");

    private FakeServices() {}

    /** Returns the error response for a spec that is invalid in any swarm, or empty if it is valid. */
    static Optional<FakeResponse> validate(JsonNode spec) {
        JsonNode container = spec.at(CONTAINER_SPEC_POINTER);
        for (JsonNode mount : container.path("Mounts")) {
            String type = mount.path("Type").asString("");
            if (!type.isEmpty() && !MOUNT_TYPES.contains(type)) {
                return Optional.of(FakeResponse.error(400, "invalid MountType: \"" + type + "\""));
            }
        }
        return findProblem(spec, container).map(FakeResponse::invalid);
    }

    private static Optional<String> findProblem(JsonNode spec, JsonNode container) {
        String name = spec.path("Name").asString("");
        String config = container.at("/Privileges/CredentialSpec/Config").asString("");
        if (!NAME.matcher(name).matches()) {
            return Optional.of("name must be valid as a DNS name component");
        } else if (name.length() > 63) {
            return Optional.of("name must be 63 characters or fewer");
        } else if (!config.isEmpty() && !hasRuntimeReference(container, config)) {
            return Optional.of("CredentialSpec references config '" + config
                    + "', but that config isn't in config references with RuntimeTarget");
        } else if (ServiceMode.of(spec).isJob() && spec.path("UpdateConfig").isObject()) {
            return Optional.of("Jobs may not have an update config");
        } else if (spec.at("/EndpointSpec/Mode").asString("").equals("dnsrr")
                && spec.at("/EndpointSpec/Ports").valueStream().anyMatch(port -> !isHostMode(port))) {
            return Optional.of("EndpointSpec: port published with ingress mode can't be used with dnsrr mode");
        }
        for (JsonNode server : container.at("/DNSConfig/Nameservers")) {
            if (Cidr.parseAddress(server.asString("").replaceFirst("%.*", "")).isEmpty()) {
                return Optional.of("invalid JSON: ParseAddr(" + server + "): unable to parse IP");
            }
        }
        Set<String> targets = new HashSet<>();
        for (JsonNode mount : container.path("Mounts")) {
            if (!targets.add(mount.path("Target").asString(""))) {
                return Optional.of("ContainerSpec: duplicate mount point: "
                        + mount.path("Target").asString(""));
            }
        }
        return spec.at("/TaskTemplate/Resources")
                .valueStream()
                .map(resources -> resources.path("MemoryBytes").asLong(0))
                .filter(bytes -> bytes != 0 && bytes < 4 << 20)
                .map(bytes -> "invalid memory value " + bytes + ": Must be at least 4MiB")
                .findFirst();
    }

    /**
     * Returns the error response for a spec that needs what the swarm does not have, or a port that is taken. Otherwise
     * replaces the names of its networks with their IDs, as the engine does.
     */
    static Optional<FakeResponse> resolve(JsonNode spec, FakeStore store) {
        for (JsonNode attachment : spec.at("/TaskTemplate/Networks")) {
            String target = attachment.path("Target").asString("");
            Optional<ObjectNode> network = store.find("networks", target).or(() -> FakeNetworks.findPredefined(target));
            if (network.isEmpty()) {
                return Optional.of(FakeResponse.error(500, "network " + target + " not found"));
            }
            ((ObjectNode) attachment).put("Target", FakeStore.idOf(network.get()));
        }
        for (String type : List.of("Secret", "Config")) {
            String kind = type.toLowerCase(Locale.ROOT);
            for (JsonNode reference : spec.at(CONTAINER_SPEC_POINTER).path(type + "s")) {
                if (store.findById(kind + "s", reference.path(type + "ID").asString(""))
                        .isEmpty()) {
                    return Optional.of(FakeResponse.invalid(kind + " not found: "
                            + reference.path(type + "Name").asString("")));
                }
            }
        }
        return spec.at("/EndpointSpec/Ports")
                .valueStream()
                .filter(port -> port.path("PublishedPort").asInt(0) != 0)
                .flatMap(port -> store.list("services").stream()
                        .filter(other -> !FakeStore.nameOf(other).equalsIgnoreCase(FakeStore.nameOf(spec)))
                        .flatMap(other -> conflict(port, other).stream()))
                .findFirst();
    }

    /** Two services may publish the same port only if both do so in host mode. */
    private static Optional<FakeResponse> conflict(JsonNode port, JsonNode other) {
        int number = port.path("PublishedPort").asInt(0);
        return other.at("/Spec/EndpointSpec/Ports")
                .valueStream()
                .filter(taken -> taken.path("PublishedPort").asInt(0) == number
                        && taken.path("Protocol")
                                .asString("tcp")
                                .equals(port.path("Protocol").asString("tcp"))
                        && !(isHostMode(taken) && isHostMode(port)))
                .findFirst()
                .map(taken -> FakeResponse.invalid("port '" + number + "' is already in use by service '"
                        + FakeStore.nameOf(other) + "' (" + FakeStore.idOf(other) + ") as "
                        + (isHostMode(taken) ? "a host-published port" : "an ingress port")));
    }

    static boolean isHostMode(JsonNode port) {
        return port.path("PublishMode").asString("").equals("host");
    }

    /** Returns whether a service uses an object of the kind {@code secrets} or {@code configs}. */
    static boolean uses(JsonNode service, String kind, String id) {
        return service.path("Spec")
                .at(CONTAINER_SPEC_POINTER)
                .findValuesAsString(kind.equals("secrets") ? "SecretID" : "ConfigID")
                .contains(id);
    }

    private static boolean hasRuntimeReference(JsonNode container, String config) {
        return container
                .path("Configs")
                .valueStream()
                .anyMatch(reference -> reference.has("Runtime")
                        && reference.path("ConfigID").asString("").equals(config));
    }

    /** Returns the spec as the swarm stores and reports it. */
    static JsonNode normalize(JsonNode spec) {
        JsonNode normalized = spec.deepCopy();
        for (JsonNode element : normalized.at(CONTAINER_SPEC_POINTER).path("Mounts")) {
            if (element instanceof ObjectNode mount) {
                mount.retain(SUPPORTED_MOUNT_FIELDS);
                normalizeBindOptions(mount);
            }
        }
        if (normalized.at(CONTAINER_SPEC_POINTER + "/DNSConfig/Nameservers") instanceof ArrayNode servers) {
            for (int index = 0; index < servers.size(); index++) {
                String text = servers.get(index).asString("");
                servers.set(
                        index,
                        Cidr.parseAddress(text)
                                .map(address -> address.address(BigInteger.ZERO))
                                .orElse(text));
            }
        }
        return normalized;
    }

    /**
     * Keeps only the bind options {@code Propagation} and {@code NonRecursive}. If {@code NonRecursive} is set, the
     * propagation defaults to {@code rprivate}.
     */
    private static void normalizeBindOptions(ObjectNode mount) {
        JsonNode requested = mount.path("BindOptions");
        String propagation = requested.path("Propagation").asString("");
        boolean nonRecursive = requested.path("NonRecursive").asBoolean(false);
        mount.remove("BindOptions");
        if (!propagation.isEmpty() || nonRecursive) {
            ObjectNode bind = mount.putObject("BindOptions");
            bind.put("Propagation", propagation.isEmpty() ? "rprivate" : propagation);
            if (nonRecursive) {
                bind.put("NonRecursive", true);
            }
        }
    }
}
