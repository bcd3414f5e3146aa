package io.skep.swarm.service.spec;

import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.document.ObservedValues;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.secret.ContentKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and writes {@code ContainerSpec.Secrets} and {@code Configs}, which mount secrets and configs as files in a
 * task. Stateless.
 */
public final class FileMapper {

    private static final String DEFAULT_MODE = "0444";

    private FileMapper() {}

    /** Returns the secrets and configs that a body refers to. */
    public static SortedSet<Address> dependencies(Entries body) {
        SortedSet<Address> dependencies = new TreeSet<>();
        for (ContentKind kind : ContentKind.values()) {
            sources(body, kind)
                    .forEach(source -> dependencies.add(ObjectNames.resolveReference(kind.keyword(), source)));
        }
        return dependencies;
    }

    /**
     * Returns a spec's references to secrets or configs, in order. The credential spec's config, which is not a file,
     * comes last.
     */
    static List<String> sources(Entries spec, ContentKind kind) {
        List<String> sources = new ArrayList<>();
        blocks(spec, kind).forEach(block -> Values.textOf(block, "source").ifPresent(sources::add));
        if (kind == ContentKind.CONFIG) {
            CredentialSpecMapper.source(spec).ifPresent(sources::add);
        }
        return sources;
    }

    /** Returns the body with the swarm's defaults filled in and its files sorted by target. */
    static Entries normalize(Entries body) {
        Entries normalized = body;
        for (ContentKind kind : ContentKind.values()) {
            List<Value> files = blocks(body, kind).stream()
                    .map(block -> normalizeFile(block, kind))
                    .sorted(Comparator.comparing(FileMapper::target))
                    .<Value>map(block -> block)
                    .toList();
            normalized = normalized.with(kind.keyword(), new Value.Items(files));
        }
        return normalized;
    }

    private static Entries normalizeFile(Entries file, ContentKind kind) {
        String source = Values.textOf(file, "source").orElse("");
        String name = source.isEmpty()
                ? ""
                : ObjectNames.resolveReference(kind.keyword(), source).name();
        String target = Values.textOf(file, "target").orElse(kind == ContentKind.SECRET ? name : "/" + name);
        String mode = Values.textOf(file, "mode").orElse(DEFAULT_MODE);
        return file.with("target", Values.text(target))
                .with("mode", Values.text(formatOctal(Integer.parseInt(mode, 8))));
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
                if (CredentialSpecMapper.isRuntimeTarget(existing)) {
                    documents.add(existing);
                }
            }
            for (Entries file : blocks(spec, kind)) {
                Entries content = contents.getOrDefault(kind, Map.of())
                        .getOrDefault(Values.textOf(file, "source").orElse(""), Entries.NONE);
                ObjectNode document = documents.addObject();
                document.putObject("File")
                        .put("Name", target(file))
                        .put("UID", Values.textOf(file, "uid").orElse("0"))
                        .put("GID", Values.textOf(file, "gid").orElse("0"))
                        .put(
                                "Mode",
                                Integer.parseInt(Values.textOf(file, "mode").orElse(DEFAULT_MODE), 8));
                document.put(
                                fieldPrefix(kind) + "ID",
                                Values.textOf(content, ContentKind.ID).orElse(""))
                        .put(
                                fieldPrefix(kind) + "Name",
                                Values.textOf(content, "name").orElse(""));
            }
            if (documents.isEmpty()) {
                container.remove(fieldPrefix(kind) + "s");
            } else {
                container.set(fieldPrefix(kind) + "s", documents);
            }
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
                if (CredentialSpecMapper.isRuntimeTarget(document)) {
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
            files.sort(Comparator.comparing(FileMapper::target));
            values.blocks(kind.keyword(), files);
        }
    }

    private static List<Entries> blocks(Entries spec, ContentKind kind) {
        return Values.itemsOf(spec, kind.keyword()).stream()
                .filter(Entries.class::isInstance)
                .map(Entries.class::cast)
                .toList();
    }

    private static String target(Entries file) {
        return Values.textOf(file, "target").orElse("");
    }

    private static String fieldPrefix(ContentKind kind) {
        return kind == ContentKind.SECRET ? "Secret" : "Config";
    }

    private static String formatOctal(int mode) {
        return "%04o".formatted(mode);
    }
}
