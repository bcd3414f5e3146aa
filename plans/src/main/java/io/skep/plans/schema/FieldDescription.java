package io.skep.plans.schema;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.ValuePrinter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The user-facing description of one field of a block, used by the field reference and by {@code skep explain}.
 *
 * @param path the position of the field in its block, such as {@code port[].mode}
 * @param holds the accepted type, in the notation of variable type constraints
 * @param otherwise what applies when the field is omitted: {@code required}, a default value, or an empty string
 * @param since the first Engine API version that supports the field; empty if all versions do
 * @param replaces whether changing the field forces replacement
 */
public record FieldDescription(
        String path, String holds, String otherwise, Optional<String> since, boolean replaces, String meaning) {

    /** Describes an attribute. */
    public static FieldDescription of(String path, Attribute attribute) {
        return new FieldDescription(
                path,
                holds(attribute.type()),
                otherwise(attribute),
                attribute.since(),
                attribute.replaces(),
                attribute.meaning());
    }

    /** Describes all fields of a block and its nested blocks, except those that depend on a block's label. */
    public static List<FieldDescription> of(Schema schema) {
        List<FieldDescription> fields = new ArrayList<>();
        gather(fields, "", schema);
        return fields;
    }

    private static void gather(List<FieldDescription> fields, String within, Schema schema) {
        schema.attributes().forEach(each -> fields.add(of(within + each.name(), each)));
        for (Nested block : schema.blocks()) {
            gather(fields, within + block.name() + (block.repeated() ? "[]." : "."), block.schema());
        }
    }

    private static String otherwise(Attribute attribute) {
        if (attribute.required()) {
            return "required";
        }
        return attribute.otherwise() instanceof Value.Nothing ? "" : ValuePrinter.line(attribute.otherwise());
    }

    private static String holds(Type type) {
        return switch (type) {
            case Type.Text _ -> "string";
            case Type.Number(boolean whole) -> whole ? "whole number" : "number";
            case Type.Bool _ -> "bool";
            case Type.OneOf(var words) ->
                words.stream().map(each -> "\"" + each + "\"").collect(Collectors.joining(" "));
            case Type.Form(String _, String expected) -> expected;
            case Type.Duration _ -> "duration";
            case Type.Size _ -> "size";
            case Type.Reference(String kind) -> "a " + kind;
            case Type.ListOf(Type element, boolean ordered) -> (ordered ? "list(" : "set(") + holds(element) + ")";
            case Type.MapOf(Type element, boolean shared) -> "map(" + holds(element) + ")" + (shared ? ", shared" : "");
            case Type.Anything _ -> "any";
        };
    }
}
