package io.skep.swarm.fake;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Validates and normalizes a service spec as a swarm does. Managers support fewer mount options than engines: they drop
 * most of the others and reject some. The methods have no side effects.
 *
 * <p>Sources: daemon/cluster/convert/container.go in moby 29.7, and manager/controlapi/service.go in SwarmKit.
 */
final class FakeServices {

    private static final String CONTAINER = "/TaskTemplate/ContainerSpec";
    private static final Set<String> TYPES = Set.of("bind", "volume", "tmpfs", "npipe", "cluster");
    private static final List<String> KEPT =
            List.of("Type", "Source", "Target", "ReadOnly", "BindOptions", "VolumeOptions", "TmpfsOptions");

    private FakeServices() {}

    /** Returns the error response for an invalid spec, or empty if the spec is valid or missing. */
    static Optional<FakeResponse> refused(JsonNode spec) {
        JsonNode container = spec.at(CONTAINER);
        for (JsonNode mount : container.path("Mounts")) {
            String type = mount.path("Type").asString("");
            if (!type.isEmpty() && !TYPES.contains(type)) {
                return Optional.of(FakeResponse.refused(400, "invalid MountType: \"" + type + "\""));
            }
        }
        String config = container.at("/Privileges/CredentialSpec/Config").asString("");
        return config.isEmpty() || handedOver(container, config)
                ? Optional.empty()
                : Optional.of(FakeResponse.refused(
                        400,
                        "rpc error: code = InvalidArgument desc = CredentialSpec references config '" + config
                                + "', but that config isn't in config references with RuntimeTarget"));
    }

    private static boolean handedOver(JsonNode container, String config) {
        for (JsonNode each : container.path("Configs")) {
            if (each.has("Runtime") && each.path("ConfigID").asString("").equals(config)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the spec as the swarm stores and reports it. */
    static JsonNode kept(JsonNode spec) {
        JsonNode kept = spec.deepCopy();
        for (JsonNode each : kept.at(CONTAINER).path("Mounts")) {
            if (each instanceof ObjectNode mount) {
                mount.retain(KEPT);
                bind(mount);
            }
        }
        return kept;
    }

    /**
     * Keeps only the bind options {@code Propagation} and {@code NonRecursive}. If {@code NonRecursive} is set, the
     * propagation defaults to {@code rprivate}.
     */
    private static void bind(ObjectNode mount) {
        JsonNode said = mount.path("BindOptions");
        String propagation = said.path("Propagation").asString("");
        boolean alone = said.path("NonRecursive").asBoolean(false);
        mount.remove("BindOptions");
        if (!propagation.isEmpty() || alone) {
            ObjectNode bind = mount.putObject("BindOptions");
            bind.put("Propagation", propagation.isEmpty() ? "rprivate" : propagation);
            if (alone) {
                bind.put("NonRecursive", true);
            }
        }
    }
}
