package io.skep.cli.view.schema;

import static io.skep.cli.view.schema.ValueJsonSchema.anyOf;
import static io.skep.cli.view.schema.ValueJsonSchema.object;
import static io.skep.cli.view.schema.ValueJsonSchema.ofType;
import static io.skep.cli.view.schema.ValueJsonSchema.reference;

import io.skep.cli.reference.LanguageBlocks;
import io.skep.plans.backends.remote.BackendType;
import io.skep.plans.core.config.BlockType;
import io.skep.plans.schema.Alias;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Labels;
import io.skep.plans.schema.Nested;
import io.skep.plans.schema.Schema;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Renders a JSON Schema for YAML and JSON topologies. It uses draft-07, the latest that editors support in full. Each
 * block's body is a definition that is named like the argument of {@code skep explain}.
 */
public final class TopologyJsonSchema {

    private static final String COMMENT = "//";
    private static final String IDENTIFIER = "^[A-Za-z_\\u0080-\\uffff][-\\w\\u0080-\\uffff]*$";

    private final ObjectNode definitions = object();

    private TopologyJsonSchema() {}

    /** Returns the schema as an indented JSON document. */
    public static String render(List<BlockType> blocks, List<BackendType> backends) {
        return JsonMapper.shared()
                .writerWithDefaultPrettyPrinter()
                .with(JsonWriteFeature.ESCAPE_NON_ASCII)
                .writeValueAsString(new TopologyJsonSchema().document(blocks, backends));
    }

    private ObjectNode document(List<BlockType> blocks, List<BackendType> backends) {
        definitions.set(ValueJsonSchema.EXPRESSION, ValueJsonSchema.expression());
        ObjectNode root =
                body("topology", Schema.EMPTY, /* allowsDynamic= */ false).withObjectProperty("properties");
        builtIn(
                root,
                "skep",
                LanguageBlocks.settings(backends),
                /* named= */ false,
                "The topology's name and state settings.");
        builtIn(root, "variable", LanguageBlocks.VARIABLE, /* named= */ true, "Input variables, by name.");
        root.set("locals", oneOrMore(ofType("object")).put("description", "Named values, used as local.NAME."));
        builtIn(root, "output", LanguageBlocks.OUTPUT, /* named= */ true, "Values to show after an apply, by name.");
        builtIn(
                root,
                "module",
                LanguageBlocks.MODULE,
                /* named= */ true,
                "Module calls, by name. Other keys set variables.");
        definitions.withObjectProperty("module").put("additionalProperties", true);
        builtIn(
                root,
                "policy",
                LanguageBlocks.POLICY,
                /* named= */ true,
                "Rules that every plan must satisfy, by name.");
        builtIn(root, "check", LanguageBlocks.CHECK, /* named= */ true, "Assertions that only warn, by name.");
        builtIn(root, "moved", LanguageBlocks.MOVED, /* named= */ false, "Resources that have a new address.");
        builtIn(root, "removed", LanguageBlocks.REMOVED, /* named= */ false, "Resources that leave the topology.");
        builtIn(
                root,
                "import",
                LanguageBlocks.IMPORT,
                /* named= */ false,
                "Existing objects to bring under management.");
        body("lifecycle", LanguageBlocks.LIFECYCLE, /* allowsDynamic= */ false)
                .withArray("/properties/ignore_changes/anyOf")
                .add(object().put("const", "all"));
        addProviderBlocks(root);
        for (BlockType block : blocks) {
            body(block.name(), block.schema().withAttributes(LanguageBlocks.META_ARGUMENTS), /* allowsDynamic= */ true)
                    .withObjectProperty("properties")
                    .set(
                            "lifecycle",
                            atMostOne(reference("lifecycle"))
                                    .put("description", "How the resource may be changed and replaced."));
            ObjectNode body = reference(block.name());
            root.set(block.name(), explained(block.hasLabel() ? byName(body) : atMostOne(body), block.name()));
        }
        ObjectNode document = object().put("$schema", "http://json-schema.org/draft-07/schema#")
                .put("title", "skep topology");
        document.setAll(oneOrMore(reference("topology")));
        return document.set("definitions", definitions);
    }

    /**
     * Adds the {@code terraform}, {@code provider}, {@code resource} and {@code data} blocks. The last three accept any
     * field, because only the provider knows their fields.
     */
    private void addProviderBlocks(ObjectNode root) {
        builtIn(
                root,
                "terraform",
                LanguageBlocks.TERRAFORM,
                /* named= */ false,
                "The providers that the topology requires.");
        body("provider", LanguageBlocks.PROVIDER, /* allowsDynamic= */ false).put("additionalProperties", true);
        root.set(
                "provider",
                oneOrMore(ofType("object").set("additionalProperties", oneOrMore(reference("provider"))))
                        .put("description", "Provider configurations, by the provider's name."));
        body("resource", LanguageBlocks.RESOURCE, /* allowsDynamic= */ false)
                .put("additionalProperties", true)
                .withObjectProperty("properties")
                .set("lifecycle", atMostOne(reference("lifecycle")));
        for (String kind : List.of("resource", "data")) {
            root.set(
                    kind,
                    oneOrMore(ofType("object").set("additionalProperties", byName(reference("resource"))))
                            .put("description", "Blocks by type and name. For the types, run: skep explain " + kind));
        }
    }

    /**
     * Adds one of the language's own blocks to the top level.
     *
     * @param named whether the block has a label, so that its bodies are in a mapping by name
     */
    private void builtIn(ObjectNode root, String name, Schema schema, boolean named, String description) {
        body(name, schema, /* allowsDynamic= */ false);
        root.set(name, (named ? byName(reference(name)) : oneOrMore(reference(name))).put("description", description));
    }

    /**
     * Adds definitions for a block's body and for its nested blocks, and returns the body's definition.
     *
     * @param allowsDynamic whether {@code dynamic} blocks may generate the nested blocks
     */
    private ObjectNode body(String path, Schema schema, boolean allowsDynamic) {
        ObjectNode body = definitions.putObject(path).put("type", "object");
        ObjectNode properties = body.putObject("properties");
        for (Attribute attribute : schema.attributes()) {
            properties.set(attribute.name(), ValueJsonSchema.of(attribute));
            List<String> names = new ArrayList<>(List.of(attribute.name()));
            for (Alias alias : schema.aliases()) {
                if (alias.attribute().equals(attribute.name())) {
                    body.withObjectProperty("patternProperties")
                            .set("^" + alias.name().replace("-", "[-_]") + "$", ValueJsonSchema.of(alias, attribute));
                    names.addAll(List.of(alias.name(), alias.name().replace('-', '_')));
                }
            }
            if (attribute.required()) {
                requireAny(body, names);
            }
        }
        ObjectNode generated = object();
        for (Nested nested : schema.blocks()) {
            String nestedPath = path + "." + nested.name();
            ObjectNode content = ofType("object");
            if (nested.labelled().isEmpty()) {
                body(nestedPath, nested.schema(), allowsDynamic);
                content = reference(nestedPath);
                ObjectNode value = nested.repeated() ? oneOrMore(content) : atMostOne(content);
                properties.set(nested.name(), allowsDynamic ? explained(value, nestedPath) : value);
            } else {
                properties.set(nested.name(), explained(labeled(nestedPath, nested.labelled()), nestedPath));
            }
            if (allowsDynamic) {
                generated.set(nested.name(), dynamic("dynamic." + nestedPath, content));
            }
            if (nested.required()) {
                requireAny(body, allowsDynamic ? List.of(nested.name(), "dynamic") : List.of(nested.name()));
            }
        }
        if (!generated.isEmpty()) {
            properties.set(
                    "dynamic",
                    oneOrMore(closed(generated)).put("description", "Nested blocks generated from a collection."));
        }
        properties.putObject(COMMENT).put("description", "A comment.");
        return body.put("additionalProperties", false);
    }

    /**
     * Returns the schema of a block such as {@code driver "aws"}, whose label selects its body. An expression may stand
     * in for the label and the body together.
     */
    private ObjectNode labeled(String path, Labels labels) {
        ObjectNode byLabel = object();
        for (String label : labels.names()) {
            body(path + "." + label, labels.schema(label).orElseThrow(), /* allowsDynamic= */ true);
            byLabel.set(label, explained(atMostOne(reference(path + "." + label)), path + "." + label));
        }
        definitions.set(path, closed(byLabel).put("minProperties", 1).put("maxProperties", 1));
        ObjectNode schema = atMostOne(reference(path));
        schema.withArrayProperty("anyOf").add(reference(ValueJsonSchema.EXPRESSION));
        return schema;
    }

    private ObjectNode dynamic(String path, ObjectNode content) {
        ObjectNode body = body(path, LanguageBlocks.DYNAMIC, /* allowsDynamic= */ false);
        body.withObjectProperty("properties").set("content", atMostOne(content));
        requireAny(body, List.of("content"));
        return oneOrMore(reference(path));
    }

    private static void requireAny(ObjectNode body, List<String> names) {
        if (names.size() == 1) {
            body.withArrayProperty("required").add(names.getFirst());
        } else {
            ArrayNode alternatives = body.withArrayProperty("allOf").addObject().putArray("anyOf");
            names.forEach(name -> alternatives.addObject().putArray("required").add(name));
        }
    }

    private static ObjectNode byName(ObjectNode body) {
        return oneOrMore(ofType("object")
                .set("propertyNames", object().put("pattern", IDENTIFIER))
                .set("additionalProperties", atMostOne(body)));
    }

    /** Returns the schema of an object that has no properties other than these. */
    private static ObjectNode closed(ObjectNode properties) {
        return ofType("object").set("properties", properties).put("additionalProperties", false);
    }

    /** Returns a schema that accepts either one block as a mapping, or several blocks as a list of mappings. */
    private static ObjectNode oneOrMore(ObjectNode mapping) {
        return anyOf(List.of(mapping, ofType("array").set("items", mapping)));
    }

    private static ObjectNode atMostOne(ObjectNode mapping) {
        return anyOf(List.of(mapping, ofType("array").set("items", mapping).put("maxItems", 1)));
    }

    private static ObjectNode explained(ObjectNode schema, String path) {
        return schema.put("description", "For the fields, run: skep explain " + path);
    }
}
