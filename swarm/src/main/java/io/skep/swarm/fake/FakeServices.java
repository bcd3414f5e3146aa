package io.skep.swarm.fake;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Validates and normalizes a service spec as a swarm does. Managers support fewer mount options than engines: they
 * silently drop most unsupported options and reject the rest. The methods have no side effects.
 *
 * <p>Sources: daemon/cluster/convert/container.go in moby 29.7, and manager/controlapi/service.go in SwarmKit.
 */
final class FakeServices {

    private static final String CONTAINER_SPEC_POINTER = "/TaskTemplate/ContainerSpec";
    private static final Set<String> MOUNT_TYPES = Set.of("bind", "volume", "tmpfs", "npipe", "cluster");
    private static final List<String> SUPPORTED_MOUNT_FIELDS =
            List.of("Type", "Source", "Target", "ReadOnly", "BindOptions", "VolumeOptions", "TmpfsOptions");

    private FakeServices() {}

    /** Returns the error response for an invalid spec, or empty if the spec is valid or missing. */
    static Optional<FakeResponse> validate(JsonNode spec) {
        JsonNode container = spec.at(CONTAINER_SPEC_POINTER);
        for (JsonNode mount : container.path("Mounts")) {
            String type = mount.path("Type").asString("");
            if (!type.isEmpty() && !MOUNT_TYPES.contains(type)) {
                return Optional.of(FakeResponse.error(400, "invalid MountType: \"" + type + "\""));
            }
        }
        String config = container.at("/Privileges/CredentialSpec/Config").asString("");
        return config.isEmpty() || hasRuntimeReference(container, config)
                ? Optional.empty()
                : Optional.of(FakeResponse.error(
                        400,
                        "rpc error: code = InvalidArgument desc = CredentialSpec references config '" + config
                                + "', but that config isn't in config references with RuntimeTarget"));
    }

    private static boolean hasRuntimeReference(JsonNode container, String config) {
        for (JsonNode reference : container.path("Configs")) {
            if (reference.has("Runtime")
                    && reference.path("ConfigID").asString("").equals(config)) {
                return true;
            }
        }
        return false;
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
