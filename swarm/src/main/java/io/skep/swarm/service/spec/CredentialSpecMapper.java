package io.skep.swarm.service.spec;

import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.DocumentWriter;
import io.skep.swarm.document.ObservedValues;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.secret.ContentKind;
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
            "config", new Type.Reference("config"), "The config that holds the credential spec: config.NAME.");
    private static final String BLOCK = "credential_spec";
    private static final String RUNTIME = "Runtime";

    private CredentialSpecMapper() {}

    /** Returns the spec's reference to the config, if it has one. */
    static Optional<String> source(Entries spec) {
        return Values.textOf(Values.entriesOf(Values.entriesOf(spec, "privileges"), BLOCK), CONFIG.name());
    }

    /** Returns whether a config reference has a runtime target instead of a file. */
    static boolean isRuntimes(JsonNode reference) {
        return reference.has(RUNTIME);
    }

    /**
     * Writes the credential spec. One that another tool set is kept, and a runtime config that is no longer used is
     * removed.
     *
     * @param configs the ID and name of each config, by its reference in the spec
     */
    static void write(ObjectNode container, Entries spec, Map<String, Entries> configs) {
        Optional<Entries> wanted = source(spec).map(source -> configs.getOrDefault(source, Entries.NONE));
        if (wanted.isPresent()) {
            DocumentWriter.inner(DocumentWriter.inner(container, "Privileges"), "CredentialSpec")
                    .put("Config", Values.textOf(wanted.get(), ContentKind.ID).orElse(""));
        }
        String used = id(container);
        ArrayNode references = EngineJson.array();
        for (JsonNode each : container.path("Configs")) {
            if (!isRuntimes(each) || (wanted.isEmpty() && isOf(used, each))) {
                references.add(each);
            }
        }
        if (wanted.isPresent()) {
            ObjectNode reference = references.addObject();
            reference.putObject(RUNTIME);
            reference.put("ConfigID", used);
            reference.put("ConfigName", Values.textOf(wanted.get(), "name").orElse(""));
        }
        if (references.isEmpty()) {
            container.remove("Configs");
        } else {
            container.set("Configs", references);
        }
    }

    /**
     * Reads the credential spec from an engine's document.
     *
     * @param references the spec's config references, by config ID
     */
    static void read(JsonNode container, Map<String, String> references, ObservedValues seeing) {
        String id = id(container);
        for (JsonNode each : container.path("Configs")) {
            if (isRuntimes(each) && isOf(id, each)) {
                String name = each.path("ConfigName").asString("");
                Value source = Values.text(references.getOrDefault(id, name));
                seeing.put("privileges", Entries.NONE.with(BLOCK, Entries.NONE.with(CONFIG.name(), source)));
            }
        }
    }

    private static boolean isOf(String id, JsonNode reference) {
        return reference.path("ConfigID").asString("").equals(id);
    }

    private static String id(JsonNode container) {
        return container.at("/Privileges/CredentialSpec/Config").asString("");
    }
}
