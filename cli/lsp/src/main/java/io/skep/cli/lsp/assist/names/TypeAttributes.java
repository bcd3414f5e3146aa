package io.skep.cli.lsp.assist.names;

import io.skep.plans.hcl.lexer.Identifiers;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.FunctionCall;
import io.skep.plans.hcl.syntax.Expression.ObjectConstructor;
import io.skep.plans.hcl.syntax.Expression.ObjectEntry;
import io.skep.plans.hcl.syntax.Literal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the attributes of the objects in a variable's type. It reads the type's syntax, which has the places of the
 * attributes, and evaluates no default.
 */
final class TypeAttributes {
    private TypeAttributes() {}

    /** One attribute, such as {@code port = optional(number, 80)}. */
    record TypedKey(Literal.Text name, Expression type, boolean isOptional, Optional<Expression> defaultValue) {}

    /** Returns the attributes of the object that a path of keys leads to, or none if the type has no object there. */
    static List<TypedKey> at(Expression type, List<String> path) {
        if (!(type instanceof FunctionCall call) || call.arguments().size() != 1) {
            return List.of();
        }
        Expression argument = call.arguments().getFirst();
        if (path.isEmpty()) {
            return attributesIn(argument);
        }
        List<String> rest = path.subList(1, path.size());
        return switch (call.name()) {
            case "list", "set", "map" -> at(argument, rest);
            default ->
                attributesIn(argument).stream()
                        .filter(key -> key.name().value().equals(path.getFirst()))
                        .flatMap(key -> at(key.type(), rest).stream())
                        .toList();
        };
    }

    private static List<TypedKey> attributesIn(Expression argument) {
        List<TypedKey> keys = new ArrayList<>();
        if (argument instanceof ObjectConstructor object) {
            for (ObjectEntry entry : object.entries()) {
                if (entry.key() instanceof Literal.Text name && Identifiers.isIdentifier(name.value())) {
                    keys.add(attribute(name, entry.value()));
                }
            }
        }
        return keys;
    }

    private static TypedKey attribute(Literal.Text name, Expression type) {
        if (type instanceof FunctionCall call
                && call.name().equals("optional")
                && !call.arguments().isEmpty()) {
            Optional<Expression> defaultValue =
                    call.arguments().stream().skip(1).findFirst();
            return new TypedKey(name, call.arguments().getFirst(), /* isOptional= */ true, defaultValue);
        }
        return new TypedKey(name, type, /* isOptional= */ false, Optional.empty());
    }
}
