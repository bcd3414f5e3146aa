package io.skep.swarm.service.spec;

import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.document.DocumentWriter;
import io.skep.swarm.engineapi.document.ObjectOutputs;
import io.skep.swarm.engineapi.document.ObservedValues;
import io.skep.swarm.secret.ContentKind;
import io.skep.swarm.service.spec.ServiceSpec.ContentFile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and writes {@code ContainerSpec.Secrets} and {@code Configs}, which mount secrets and configs as files in a
 * task. A config that holds a credential spec is referred to twice: by ID in {@code Privileges.CredentialSpec}, and in
 * {@code Configs} with a runtime target instead of a file. Stateless.
 */
final class FileMapper {

    static final Attribute CREDENTIAL_CONFIG = Attribute.optional(
                    "config",
                    new Type.Reference(Kinds.CONFIG),
                    "The config that holds the credential spec: config.NAME.")
            .neededToPlan();
    private static final String CREDENTIAL_BLOCK = "credential_spec";
    private static final String RUNTIME = "Runtime";
    private static final Comparator<Entries> BY_TARGET =
            Comparator.comparing(file -> ContentFile.of(file).target().known().orElse(""));

    private FileMapper() {}

    /** Returns the body with the swarm's defaults filled in and its files sorted by target. */
    static Entries normalize(Entries body) {
        Entries normalized = body;
        for (ContentKind kind : ContentKind.values()) {
            List<Entries> files = blocks(body, kind).stream()
                    .map(block -> normalizeFile(block, kind))
                    .sorted(BY_TARGET)
                    .toList();
            normalized = normalized.with(kind.keyword(), new Value.Items(List.copyOf(files)));
        }
        return normalized;
    }

    private static Entries normalizeFile(Entries block, ContentKind kind) {
        ContentFile file = ContentFile.of(block);
        Entries targeted = file.target().isUnknown()
                ? block
                : block.with(
                        "target",
                        file.target().known().<Value>map(Values::text).orElseGet(() -> defaultTarget(block, kind)));
        return file.mode()
                .known()
                .map(mode -> targeted.with("mode", Values.text(formatOctal(Integer.parseInt(mode, 8)))))
                .orElse(targeted);
    }

    /**
     * Names a file after its secret or config. A source such as {@code secret.db.name} is known only after apply, and
     * changes with each rotation, so the block that it comes from gives the name. Any other unknown source is the name.
     */
    private static Value defaultTarget(Entries block, ContentKind kind) {
        Value source = block.get("source");
        return ContentFile.of(block)
                .source()
                .known()
                .map(reference -> Address.parseReference(kind.keyword(), reference))
                .or(() -> soleOrigin(source).filter(origin -> origin.is(kind.keyword())))
                .<Value>map(content -> Values.text(kind == ContentKind.SECRET ? content.name() : "/" + content.name()))
                .orElse(source);
    }

    private static Optional<Address> soleOrigin(Value value) {
        List<Address> origins = Address.originsOf(value).toList();
        return origins.size() == 1 ? Optional.of(origins.getFirst()) : Optional.empty();
    }

    /**
     * Writes the files of a spec. Configs with a runtime target are kept.
     *
     * @param contents the ID and name of each secret and config, by kind and reference in the spec
     */
    static void write(ObjectNode container, Entries spec, Map<ContentKind, Map<String, Entries>> contents) {
        for (ContentKind kind : ContentKind.values()) {
            if (!spec.entries().containsKey(kind.keyword())) {
                continue;
            }
            ArrayNode documents = EngineJson.array();
            for (JsonNode existing : container.path(fieldPrefix(kind) + "s")) {
                if (isRuntimeTarget(existing)) {
                    documents.add(existing);
                }
            }
            for (Entries block : blocks(spec, kind)) {
                ContentFile file = ContentFile.of(block);
                ObjectOutputs content = ObjectOutputs.of(contents.getOrDefault(kind, Map.of())
                        .getOrDefault(file.source().known().orElse(""), Entries.NONE));
                ObjectNode document = DocumentWriter.copyOfElement(
                        container.path(fieldPrefix(kind) + "s"),
                        existing -> existing.has("File")
                                && existing.at("/File/Name")
                                        .asString("")
                                        .equals(file.target().known().orElse("")));
                documents.add(document);
                document.withObjectProperty("File")
                        .put("Name", file.target().known().orElse(""))
                        .put("UID", file.uid().get())
                        .put("GID", file.gid().get())
                        .put("Mode", Integer.parseInt(file.mode().get(), 8));
                document.put(fieldPrefix(kind) + "ID", content.id().orElse(""))
                        .put(fieldPrefix(kind) + "Name", content.name().orElse(""));
            }
            DocumentWriter.putArray(container, fieldPrefix(kind) + "s", documents);
        }
    }

    /**
     * Reads the files from an engine's document.
     *
     * @param references the spec's references to secrets and configs, by ID
     */
    static void read(JsonNode container, Map<String, String> references, ObservedValues values) {
        for (ContentKind kind : ContentKind.values()) {
            List<Entries> files = new ArrayList<>();
            for (JsonNode document : container.path(fieldPrefix(kind) + "s")) {
                if (isRuntimeTarget(document)) {
                    continue;
                }
                String name = document.path(fieldPrefix(kind) + "Name").asString("");
                JsonNode file = document.path("File");
                files.add(new ObservedValues()
                        .put(
                                "source",
                                Values.text(references.getOrDefault(
                                        document.path(fieldPrefix(kind) + "ID").asString(""), name)))
                        .text("target", file.path("Name"))
                        .text("uid", file.path("UID"))
                        .text("gid", file.path("GID"))
                        .put("mode", Values.text(formatOctal(file.path("Mode").asInt(0))))
                        .entries());
            }
            files.sort(BY_TARGET);
            values.blocks(kind.keyword(), files);
        }
    }

    /** Returns observed values in which each file that has one of the given sources has its substitute. */
    static Entries renameSources(Entries observed, ContentKind kind, Map<String, String> substitutes) {
        List<Entries> files = blocks(observed, kind).stream()
                .map(block -> ContentFile.of(block)
                        .source()
                        .known()
                        .map(substitutes::get)
                        .map(source -> block.with("source", Values.text(source)))
                        .orElse(block))
                .toList();
        return observed.with(kind.keyword(), new Value.Items(List.copyOf(files)));
    }

    private static List<Entries> blocks(Entries spec, ContentKind kind) {
        ServiceBlocks blocks = ServiceBlocks.of(spec);
        return kind == ContentKind.SECRET ? blocks.secret() : blocks.config();
    }

    private static String fieldPrefix(ContentKind kind) {
        return kind == ContentKind.SECRET ? "Secret" : "Config";
    }

    private static String formatOctal(int mode) {
        return "%04o".formatted(mode);
    }

    /** Returns whether a config reference has a runtime target instead of a file. */
    private static boolean isRuntimeTarget(JsonNode reference) {
        return reference.has(RUNTIME);
    }

    /**
     * Writes the credential spec. Keeps a credential spec that another tool set, and removes runtime configs that are
     * no longer used.
     *
     * @param configs the ID and name of each config, by its reference in the spec
     */
    static void writeCredentialSpec(ObjectNode container, ServiceSpec spec, Map<String, Entries> configs) {
        Optional<ObjectOutputs> desired = spec.privileges()
                .credentialSpec()
                .config()
                .known()
                .map(source -> ObjectOutputs.of(configs.getOrDefault(source, Entries.NONE)));
        if (desired.isPresent()) {
            container
                    .withObject("/Privileges/CredentialSpec")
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
            ObjectNode reference = DocumentWriter.copyOfElement(container.path("Configs"), FileMapper::isRuntimeTarget);
            references.add(reference);
            reference.withObjectProperty(RUNTIME);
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
    static void readCredentialSpec(JsonNode container, Map<String, String> references, ObservedValues values) {
        String id = credentialConfigId(container);
        for (JsonNode config : container.path("Configs")) {
            if (isRuntimeTarget(config) && hasConfigId(id, config)) {
                String name = config.path("ConfigName").asString("");
                Value source = Values.text(references.getOrDefault(id, name));
                values.put(
                        "privileges",
                        Entries.NONE.with(CREDENTIAL_BLOCK, Entries.NONE.with(CREDENTIAL_CONFIG.name(), source)));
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
