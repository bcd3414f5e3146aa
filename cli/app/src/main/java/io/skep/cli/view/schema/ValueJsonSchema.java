package io.skep.cli.view.schema;

import io.skep.cli.view.plan.json.PlanJsonValues;
import io.skep.plans.schema.Alias;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.FieldDescription;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Renders the type of an attribute as a JSON Schema that accepts the same values as skep's own conversion. */
final class ValueJsonSchema {

    /** The name of the definition of a string with a template in it, whose value only skep can compute. */
    static final String EXPRESSION = "expression";

    private static final String DURATION = "0|(\\d+(\\.\\d+)?(h|ms|m|s|us|µs|ns))+";
    private static final String SIZE = "\\d+(\\.\\d+)? ?[kmgtpKMGTP]?([iI]?[bB])?";
    private static final String NUMBER = "[-+]?(\\d+\\.?\\d*|\\.\\d+)([eE][-+]?\\d+)?";

    private ValueJsonSchema() {}

    static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    static ObjectNode ofType(String type) {
        return object().put("type", type);
    }

    static ObjectNode reference(String definition) {
        return object().put("$ref", "#/definitions/" + definition);
    }

    static ObjectNode anyOf(List<ObjectNode> alternatives) {
        ObjectNode schema = object();
        schema.putArray("anyOf").addAll(alternatives);
        return schema;
    }

    static ObjectNode expression() {
        return ofType("string").put("pattern", "[$%]\\{").put("description", "An expression, such as \"${var.name}\".");
    }

    /** Returns the schema of an attribute, with its description and default. */
    static ObjectNode of(Attribute attribute) {
        FieldDescription field = FieldDescription.of(attribute.name(), attribute);
        ObjectNode schema = of(attribute.type(), !attribute.required())
                .put(
                        "description",
                        field.description()
                                + field.since()
                                        .map(version -> " Requires API " + version + ".")
                                        .orElse("")
                                + (field.replaces() ? " Changing it replaces the resource." : ""));
        if (!(attribute.defaultValue() instanceof Value.Nothing)) {
            schema.set("default", JsonMapper.shared().valueToTree(PlanJsonValues.known(attribute.defaultValue())));
        }
        return schema;
    }

    /** Returns the schema of an attribute under another name, which also takes the value as a command line would. */
    static ObjectNode of(Alias alias, Attribute attribute) {
        List<ObjectNode> alternatives = new ArrayList<>(List.of(of(attribute.type(), !attribute.required())));
        if (!alias.unit().isEmpty()) {
            alternatives.addAll(List.of(ofType("number"), matching("[0-9.]+")));
        } else if (attribute.type() instanceof Type.ListOf) {
            alternatives.add(ofType("string"));
        }
        return anyOf(alternatives).put("description", "Another name for " + attribute.name() + ".");
    }

    private static ObjectNode of(Type type, boolean nullable) {
        List<ObjectNode> alternatives = new ArrayList<>(literals(type));
        if (alternatives.isEmpty()) {
            return object();
        }
        alternatives.add(reference(EXPRESSION));
        if (nullable) {
            alternatives.add(ofType("null"));
        }
        return anyOf(alternatives);
    }

    /** Returns the forms that a value can have without a template. None means that every value is allowed. */
    private static List<ObjectNode> literals(Type type) {
        return switch (type) {
            case Type.Text _ -> List.of(ofType("string"), ofType("number"), ofType("boolean"));
            case Type.Reference _ -> List.of(ofType("string"), ofType("number"));
            case Type.Number(boolean whole) ->
                whole
                        ? List.of(ofType("integer"), matching("[-+]?\\d+(\\.0*)?([eE]\\+?\\d+)?"))
                        : List.of(ofType("number"), matching(NUMBER));
            case Type.Bool _ -> List.of(ofType("boolean"), matching("true|false|0|1"));
            case Type.OneOf(List<String> words) -> List.of(oneOf(words));
            // An unquoted YAML number such as 0440 keeps its spelling, which a validator does not see.
            case Type.Form(String pattern, String _) ->
                Pattern.matches(pattern, "1000")
                        ? List.of(matching(pattern), ofType("number"))
                        : List.of(matching(pattern));
            case Type.Duration _ -> List.of(matching(DURATION), object().put("const", 0));
            case Type.Size _ -> List.of(matching(SIZE), ofType("number").put("minimum", 0));
            case Type.ListOf(Type element, boolean _) -> List.of(ofType("array").set("items", of(element, false)));
            case Type.MapOf(Type element, boolean _) ->
                List.of(ofType("object").set("additionalProperties", of(element, true)));
            case Type.Anything _ -> List.of();
        };
    }

    private static ObjectNode oneOf(List<String> words) {
        ObjectNode schema = object();
        ArrayNode choices = schema.putArray("enum");
        for (String word : words) {
            choices.add(word);
            if (word.equals("true") || word.equals("false")) {
                choices.add(Boolean.parseBoolean(word));
            } else if (word.matches("\\d{1,18}")) {
                choices.add(Long.parseLong(word));
            }
        }
        return schema;
    }

    private static ObjectNode matching(String pattern) {
        return ofType("string").put("pattern", "^(?:" + pattern + ")$");
    }
}
