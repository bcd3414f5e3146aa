package io.skep.swarm.fake;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a swarm makes of the spec of a service: its managers know fewer settings of a mount than engines do, forget the others and refuse
 * some. Pure. Source: moby 29.7, daemon/cluster/convert/container.go, and swarmkit's manager/controlapi/service.go.
 */
final class FakeServices {

    private static final String CONTAINER = "/TaskTemplate/ContainerSpec";
    private static final Set<String> TYPES = Set.of("bind", "volume", "tmpfs", "npipe", "cluster");
    private static final List<String> KEPT =
            List.of("Type", "Source", "Target", "ReadOnly", "BindOptions", "VolumeOptions", "TmpfsOptions");

    private FakeServices() {}

    /** Why a spec is refused; empty where it is not, or there is none. */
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

    /** A spec as the swarm tells it afterwards. */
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

    /** Nothing is kept but these two; one that is said brings the other along. */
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
