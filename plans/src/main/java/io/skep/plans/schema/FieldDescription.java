package io.skep.plans.schema;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.ValuePrinter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * One field of a block as people read of it: the guide to all fields and {@code skep explain} are made of these.
 *
 * @param path where it stands in its block: {@code port[].mode}
 * @param holds what may be written, in the words with which variables declare their types
 * @param otherwise what it is when it is left out: {@code required}, a value, or nothing
 * @param since the first version of the Engine API that knows it; empty: every one
 * @param replaces whether another value makes the thing anew
 */
public record FieldDescription(
        String path, String holds, String otherwise, Optional<String> since, boolean replaces, String meaning) {

    /** What an attribute is for people. */
    public static FieldDescription of(String path, Attribute attribute) {
        return new FieldDescription(
                path,
                holds(attribute.type()),
                otherwise(attribute),
                attribute.since(),
                attribute.replaces(),
                attribute.meaning());
    }

    /** All fields of a block and of the blocks in it, but for those that depend on a block's label. */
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
