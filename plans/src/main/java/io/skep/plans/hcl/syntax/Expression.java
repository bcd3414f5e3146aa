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
                Template,
                TemplateWrap,
                Variable,
                GetAttribute,
                GetIndex,
                AttributeSplat,
                FullSplat,
                SplatItem,
                FunctionCall,
                Unary,
                Binary,
                Conditional,
                TupleConstructor,
                ObjectConstructor,
                ForTuple,
                ForObject,
                Parentheses {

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
            case AttributeSplat splat -> List.of(splat.source(), splat.itemExpression());
            case FullSplat splat -> List.of(splat.source(), splat.itemExpression());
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
            case ForTuple loop -> withoutNulls(loop.collection(), loop.value(), loop.condition());
            case ForObject loop -> withoutNulls(loop.collection(), loop.key(), loop.value(), loop.condition());
            case Parentheses parentheses -> List.of(parentheses.inner());
        };
    }

    private static List<Expression> withoutNulls(@Nullable Expression... expressions) {
        return Stream.of(expressions).filter(Objects::nonNull).toList();
    }
}
