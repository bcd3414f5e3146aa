package io.skep.plans.hcl.syntax;

import io.skep.plans.hcl.syntax.Expression.Binary;
import io.skep.plans.hcl.syntax.Expression.Conditional;
import io.skep.plans.hcl.syntax.Expression.ForObject;
import io.skep.plans.hcl.syntax.Expression.ForTuple;
import io.skep.plans.hcl.syntax.Expression.FunctionCall;
import io.skep.plans.hcl.syntax.Expression.GetAttribute;
import io.skep.plans.hcl.syntax.Expression.GetIndex;
import io.skep.plans.hcl.syntax.Expression.ObjectConstructor;
import io.skep.plans.hcl.syntax.Expression.Parentheses;
import io.skep.plans.hcl.syntax.Expression.Splat;
import io.skep.plans.hcl.syntax.Expression.SplatItem;
import io.skep.plans.hcl.syntax.Expression.Template;
import io.skep.plans.hcl.syntax.Expression.TemplateWrap;
import io.skep.plans.hcl.syntax.Expression.TupleConstructor;
import io.skep.plans.hcl.syntax.Expression.Unary;
import io.skep.plans.hcl.syntax.Expression.Variable;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Prints syntax trees in a compact form with explicit grouping, for comparison in tests. */
public final class SyntaxPrinter {
    private SyntaxPrinter() {}

    public static String print(Expression expression) {
        return switch (expression) {
            case Literal.Text text -> "'" + text.value().replace("\n", "\\n").replace("\t", "\\t") + "'";
            case Literal.Decimal decimal -> decimal.value().toPlainString();
            case Literal.Bool bool -> String.valueOf(bool.value());
            case Literal.Null _ -> "null";
            case Template template -> "T" + parts(template.parts());
            case TemplateWrap wrap -> "W{" + print(wrap.inner()) + "}";
            case Variable variable -> variable.name();
            case GetAttribute get -> print(get.source()) + "." + get.name();
            case GetIndex get ->
                print(get.source()) + (get.legacy() ? "<" : "[") + print(get.key()) + (get.legacy() ? ">" : "]");
            case Splat splat ->
                print(splat.source()) + (splat.attributesOnly() ? "{.* " : "{[*] ") + print(splat.itemExpression())
                        + "}";
            case SplatItem _ -> "@";
            case FunctionCall call ->
                call.name() + "(" + list(call.arguments()) + (call.expandFinal() ? "..." : "") + ")";
            case Unary unary -> "(" + unary.operator().symbol() + print(unary.operand()) + ")";
            case Binary binary ->
                "(" + print(binary.left()) + " " + binary.operator().symbol() + " " + print(binary.right()) + ")";
            case Conditional conditional ->
                "(" + print(conditional.condition()) + " ? " + print(conditional.whenTrue()) + " : "
                        + print(conditional.whenFalse()) + ")";
            case TupleConstructor tuple -> "[" + list(tuple.items()) + "]";
            case ObjectConstructor object ->
                object.entries().stream()
                        .map(entry -> print(entry.key()) + " = " + print(entry.value()))
                        .collect(Collectors.joining(", ", "{", "}"));
            case ForTuple loop ->
                "[for " + names(loop.header().keyVariable(), loop.header().valueVariable()) + " in "
                        + print(loop.header().collection()) + " : " + print(loop.value()) + condition(loop.condition())
                        + "]";
            case ForObject loop ->
                "{for " + names(loop.header().keyVariable(), loop.header().valueVariable()) + " in "
                        + print(loop.header().collection()) + " : "
                        + print(loop.key()) + " => " + print(loop.value()) + (loop.grouping() ? "..." : "")
                        + condition(loop.condition()) + "}";
            case Parentheses parentheses -> "P(" + print(parentheses.inner()) + ")";
        };
    }

    public static String print(Body body) {
        return Stream.concat(
                        body.attributes().stream().map(item -> item.name() + " = " + print(item.expression())),
                        body.blocks().stream().map(item -> item.title() + " { " + print(item.body()) + " }"))
                .collect(Collectors.joining("; "));
    }

    private static String parts(List<TemplatePart> parts) {
        return parts.stream().map(SyntaxPrinter::part).collect(Collectors.joining("|", "<", ">"));
    }

    private static String part(TemplatePart part) {
        return switch (part) {
            case TemplatePart.Text text -> text.value().replace("\n", "\\n");
            case TemplatePart.Interpolation interpolation -> "$" + print(interpolation.expression());
            case TemplatePart.IfDirective conditional ->
                "if " + print(conditional.condition()) + parts(conditional.whenTrue()) + "else"
                        + parts(conditional.whenFalse());
            case TemplatePart.ForDirective loop ->
                "for " + names(loop.header().keyVariable(), loop.header().valueVariable()) + " in "
                        + print(loop.header().collection()) + parts(loop.body());
        };
    }

    private static String names(@Nullable String key, String value) {
        return key == null ? value : key + ", " + value;
    }

    private static String condition(@Nullable Expression condition) {
        return condition == null ? "" : " if " + print(condition);
    }

    private static String list(List<Expression> expressions) {
        return expressions.stream().map(SyntaxPrinter::print).collect(Collectors.joining(", "));
    }
}
