package io.skep.plans.hcl.syntax;

import io.skep.plans.text.SourceRange;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An HCL expression. The interface is sealed so that evaluators can switch over it without a default case. The
 * "Expressions" section of the HCL native syntax specification defines each form.
 */
public sealed interface Expression
        permits Literal,
                Expression.Template,
                Expression.TemplateWrap,
                Expression.Variable,
                Expression.GetAttribute,
                Expression.GetIndex,
                Expression.Splat,
                Expression.SplatItem,
                Expression.FunctionCall,
                Expression.Unary,
                Expression.Binary,
                Expression.Conditional,
                Expression.TupleConstructor,
                Expression.ObjectConstructor,
                Expression.ForTuple,
                Expression.ForObject,
                Expression.Parentheses {

    /** Returns the exact range of this expression, including its own quotes, brackets or parentheses. */
    SourceRange range();

    /**
     * Returns the direct subexpressions in source order. Scopes are ignored: variables bound by a for-expression are
     * not distinguished from other variables.
     */
    default List<Expression> children() {
        return switch (this) {
            case Literal _, Variable _, SplatItem _ -> List.of();
            case Template template ->
                template.parts().stream().flatMap(TemplatePart::expressions).toList();
            case TemplateWrap wrap -> List.of(wrap.inner());
            case GetAttribute get -> List.of(get.source());
            case GetIndex get -> List.of(get.source(), get.key());
            case Splat splat -> List.of(splat.source(), splat.itemExpression());
            case FunctionCall call -> call.arguments();
            case Unary unary -> List.of(unary.operand());
            case Binary binary -> List.of(binary.left(), binary.right());
            case Conditional conditional ->
                List.of(conditional.condition(), conditional.whenTrue(), conditional.whenFalse());
            case TupleConstructor tuple -> tuple.items();
            case ObjectConstructor object ->
                object.entries().stream()
                        .flatMap(entry -> Stream.of(entry.key(), entry.value()))
                        .toList();
            case ForTuple loop -> withoutNulls(loop.header().collection(), loop.value(), loop.condition());
            case ForObject loop -> withoutNulls(loop.header().collection(), loop.key(), loop.value(), loop.condition());
            case Parentheses parentheses -> List.of(parentheses.inner());
        };
    }

    private static List<Expression> withoutNulls(@Nullable Expression... expressions) {
        return Stream.of(expressions).filter(Objects::nonNull).toList();
    }

    /**
     * A quoted string, heredoc or bare template that contains interpolations or directives. Its value is the concatenation
     * of its parts.
     */
    record Template(List<TemplatePart> parts, SourceRange range) implements Expression {
        public Template {
            parts = List.copyOf(parts);
        }
    }

    /**
     * A template that consists of a single interpolation, such as {@code "${x}"}. Its value is that of {@code inner},
     * without conversion to a string.
     */
    record TemplateWrap(Expression inner, SourceRange range) implements Expression {}

    /** A bare name: the root of a reference, or a name bound by a for-expression. */
    record Variable(String name, SourceRange range) implements Expression {}

    /** An attribute access, {@code source.name}. */
    record GetAttribute(Expression source, String name, SourceRange nameRange, SourceRange range)
            implements Expression {}

    /**
     * An index operation, {@code source[key]}. If {@code legacy} is set, it is written {@code source.0} and the key is a
     * number literal.
     */
    record GetIndex(Expression source, Expression key, boolean legacy, SourceRange range) implements Expression {}

    /**
     * A splat. The full form, {@code source[*].a[0]}, applies all traversal steps after the operator to each element.
     *
     * @param itemExpression the expression that is evaluated for every element; a {@link SplatItem} inside it stands for the element
     * @param attributesOnly whether it is written {@code source.*.a.b}, after which bracket indexes apply to the whole result
     */
    record Splat(Expression source, Expression itemExpression, boolean attributesOnly, SourceRange range)
            implements Expression {}

    /**
     * A placeholder for the current element in the {@code itemExpression} of the nearest enclosing splat. Its range is that
     * of the splat operator.
     */
    record SplatItem(SourceRange range) implements Expression {}

    /**
     * A function call, {@code name(a, b)}. A namespaced name keeps its {@code ::}. If {@code expandFinal} is set, the last
     * argument is a list that is expanded into separate arguments.
     */
    record FunctionCall(
            String name, SourceRange nameRange, List<Expression> arguments, boolean expandFinal, SourceRange range)
            implements Expression {
        public FunctionCall {
            arguments = List.copyOf(arguments);
        }
    }

    /** A unary operation, {@code -x} or {@code !x}. */
    record Unary(UnaryOperator operator, Expression operand, SourceRange range) implements Expression {}

    /** A binary operation, {@code left operator right}. */
    record Binary(Expression left, BinaryOperator operator, Expression right, SourceRange range)
            implements Expression {}

    /** A conditional expression, {@code condition ? whenTrue : whenFalse}. */
    record Conditional(Expression condition, Expression whenTrue, Expression whenFalse, SourceRange range)
            implements Expression {}

    /** A list expression, {@code [a, b]}. */
    record TupleConstructor(List<Expression> items, SourceRange range) implements Expression {
        public TupleConstructor {
            items = List.copyOf(items);
        }
    }

    /**
     * An object expression, {@code {a = 1, (b) = 2}}.
     *
     * @param requiresUniqueKeys whether a duplicate key is an error, as in YAML and JSON; in HCL the last entry wins
     */
    record ObjectConstructor(List<ObjectEntry> entries, boolean requiresUniqueKeys, SourceRange range)
            implements Expression {
        public ObjectConstructor {
            entries = List.copyOf(entries);
        }
    }

    /**
     * One {@code key = value} entry of an object. A bare name used as the key is represented as {@link Literal.Text}.
     *
     * @param range from the key to the end of the value
     */
    record ObjectEntry(Expression key, Expression value, SourceRange range) {}

    /**
     * A for-expression that produces a list, {@code [for key, value in collection : value if condition]}. The
     * condition is optional.
     */
    record ForTuple(
            LoopHeader header, Expression value, @Nullable Expression condition, SourceRange range)
            implements Expression {}

    /**
     * A for-expression that produces an object, {@code {for k, v in collection : key => value... if condition}}. If {@code
     * grouping} is set, values with the same key are collected in a list.
     */
    record ForObject(
            LoopHeader header,
            Expression key,
            Expression value,
            boolean grouping,
            @Nullable Expression condition,
            SourceRange range)
            implements Expression {}

    /**
     * A parenthesized expression, {@code (inner)}. As an object key, it is evaluated instead of being used as a literal
     * name.
     */
    record Parentheses(Expression inner, SourceRange range) implements Expression {}
}
