package io.skep.swarm.service.spec;

import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.DocumentWriter;
import io.skep.swarm.document.ObjectOutputs;
import io.skep.swarm.document.ObservedValues;
import io.skep.swarm.engineapi.EngineJson;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and writes a credential spec that is stored in a config. The service refers to that config twice: by ID in
 * {@code Privileges.CredentialSpec}, and in {@code Configs} with a runtime target instead of a file. Stateless.
 */
final class CredentialSpecMapper {

    static final Attribute CONFIG = Attribute.optional(
            "config", new Type.Reference(Kinds.CONFIG), "The config that holds the credential spec: config.NAME.");
    private static final String BLOCK = "credential_spec";
    private static final String RUNTIME = "Runtime";

    private CredentialSpecMapper() {}

    /** Returns whether a config reference has a runtime target instead of a file. */
    static boolean isRuntimeTarget(JsonNode reference) {
        return reference.has(RUNTIME);
    }

    /**
     * Writes the credential spec. Keeps a credential spec that another tool set, and removes runtime configs that are
     * no longer used.
     *
     * @param configs the ID and name of each config, by its reference in the spec
     */
    static void write(ObjectNode container, ServiceSpec spec, Map<String, Entries> configs) {
        Optional<ObjectOutputs> desired = spec.privileges()
                .credentialSpec()
                .config()
                .map(source -> ObjectOutputs.of(configs.getOrDefault(source, Entries.NONE)));
        if (desired.isPresent()) {
            DocumentWriter.getOrCreateObject(
                            DocumentWriter.getOrCreateObject(container, "Privileges"), "CredentialSpec")
                    .put("Config", desired.get().id().orElse(""));
        }
        String configId = credentialConfigId(container);
        ArrayNode references = EngineJson.array();
        for (JsonNode config : container.path("Configs")) {
            if (!isRuntimeTarget(config) || (desired.isEmpty() && hasConfigId(configId, config))) {
                references.add(config);
            }
        }
        if (desired.isPresent()) {
            ObjectNode reference = references.addObject();
            reference.putObject(RUNTIME);
            reference.put("ConfigID", configId);
            reference.put("ConfigName", desired.get().name().orElse(""));
        }
        DocumentWriter.putArray(container, "Configs", references);
    }

    /**
     * Reads the credential spec from an engine's document.
     *
     * @param references the spec's config references, by config ID
     */
    static void read(JsonNode container, Map<String, String> references, ObservedValues values) {
        String id = credentialConfigId(container);
        for (JsonNode config : container.path("Configs")) {
            if (isRuntimeTarget(config) && hasConfigId(id, config)) {
                String name = config.path("ConfigName").asString("");
                Value source = Values.text(references.getOrDefault(id, name));
                values.put("privileges", Entries.NONE.with(BLOCK, Entries.NONE.with(CONFIG.name(), source)));
            }
        }
    }

    private static boolean hasConfigId(String id, JsonNode reference) {
        return reference.path("ConfigID").asString("").equals(id);
    }

    private static String credentialConfigId(JsonNode container) {
        return container.at("/Privileges/CredentialSpec/Config").asString("");
    }
}
