package io.skep.plans.schema;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.ValuePrinter;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The user-facing description of one field of a block, used by the field reference and by {@code skep explain}.
 *
 * @param path the position of the field in its block, such as {@code port[].mode}
 * @param typeName the accepted type, in the notation of variable type constraints
 * @param defaultValue what applies when the field is omitted: {@code required}, a default value, or an empty string
 * @param since the first Engine API version that supports the field; empty if all versions do
 * @param replaces whether changing the field forces replacement
 */
public record FieldDescription(
        String path,
        String typeName,
        String defaultValue,
        Optional<String> since,
        boolean replaces,
        String description) {

    /** Describes an attribute. */
    public static FieldDescription of(String path, Attribute attribute) {
        return new FieldDescription(
                path,
                typeName(attribute.type()),
                defaultValue(attribute),
                attribute.since(),
                attribute.replaces(),
                attribute.description());
    }

    private static String defaultValue(Attribute attribute) {
        if (attribute.required()) {
            return "required";
        }
        return attribute.defaultValue() instanceof Value.Nothing ? "" : ValuePrinter.print(attribute.defaultValue());
    }

    private static String typeName(Type type) {
        return switch (type) {
            case Type.Text _ -> "string";
            case Type.Number(boolean whole) -> whole ? "whole number" : "number";
            case Type.Bool _ -> "bool";
            case Type.OneOf(var choices) ->
                choices.stream().map(choice -> "\"" + choice + "\"").collect(Collectors.joining(" "));
            case Type.Form(String _, String expected) -> expected;
            case Type.Duration _ -> "duration";
            case Type.Size _ -> "size";
            case Type.Reference(String kind) -> "a " + kind;
            case Type.ListOf(Type element, boolean ordered) -> (ordered ? "list(" : "set(") + typeName(element) + ")";
            case Type.MapOf(Type element, boolean shared) ->
                "map(" + typeName(element) + ")" + (shared ? ", shared" : "");
            case Type.Anything _ -> "any";
        };
    }
}
