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
 * A credential spec that a config holds, both ways; pure. The service names that config twice: by its id in {@code
 * Privileges.CredentialSpec}, and among its {@code Configs} as one that is no file but the runtime's.
 */
final class CredentialSpecMapper {

    static final Attribute CONFIG = Attribute.optional(
            "config", new Type.Reference("config"), "The config that holds the credential spec: config.NAME.");
    private static final String BLOCK = "credential_spec";
    private static final String RUNTIME = "Runtime";

    private CredentialSpecMapper() {}

    /** The config that a spec refers to. */
    static Optional<String> source(Entries spec) {
        return Values.textOf(Values.entriesOf(Values.entriesOf(spec, "privileges"), BLOCK), CONFIG.name());
    }

    /** Whether a config of a service is no file of its tasks. */
    static boolean isRuntimes(JsonNode reference) {
        return reference.has(RUNTIME);
    }

    /**
     * Writes it; one that somebody else set stays, and one that is used no longer goes.
     *
     * @param configs ids and names by the references of the spec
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
     * What an engine tells of it.
     *
     * @param references what the spec calls a config, by its id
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
