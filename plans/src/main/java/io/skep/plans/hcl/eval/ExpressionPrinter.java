package io.skep.plans.hcl.eval;

import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.Binary;
import io.skep.plans.hcl.syntax.Expression.Conditional;
import io.skep.plans.hcl.syntax.Expression.ForObject;
import io.skep.plans.hcl.syntax.Expression.ForTuple;
import io.skep.plans.hcl.syntax.Expression.FunctionCall;
import io.skep.plans.hcl.syntax.Expression.GetAttribute;
import io.skep.plans.hcl.syntax.Expression.GetIndex;
import io.skep.plans.hcl.syntax.Expression.ObjectConstructor;
import io.skep.plans.hcl.syntax.Expression.ObjectEntry;
import io.skep.plans.hcl.syntax.Expression.Parentheses;
import io.skep.plans.hcl.syntax.Expression.Splat;
import io.skep.plans.hcl.syntax.Expression.SplatItem;
import io.skep.plans.hcl.syntax.Expression.Template;
import io.skep.plans.hcl.syntax.Expression.TemplateWrap;
import io.skep.plans.hcl.syntax.Expression.TupleConstructor;
import io.skep.plans.hcl.syntax.Expression.Unary;
import io.skep.plans.hcl.syntax.Expression.Variable;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.hcl.syntax.LoopHeader;
import io.skep.plans.hcl.syntax.TemplatePart;
import io.skep.plans.text.value.ValuePrinter;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Prints an expression as one line of text that parses back to the same expression, whether it came from HCL, YAML or
 * JSON. If only an inner part of a splat is printed, the splat's current element is printed as {@link #SPLAT_ITEM}.
 */
public final class ExpressionPrinter {

    /** The name that stands for the current element of a splat. */
    public static final String SPLAT_ITEM = "splat_item";

    private final String splatItemText;

    private ExpressionPrinter(String splatItemText) {
        this.splatItemText = splatItemText;
    }

    /** Returns the text of an expression. */
    public static String print(Expression expression) {
        return new ExpressionPrinter(SPLAT_ITEM).format(expression);
    }

    private String format(Expression expression) {
        return switch (expression) {
            case Literal literal -> formatLiteral(literal);
            case Template template -> '"' + formatParts(template.parts()) + '"';
            case TemplateWrap wrap -> "\"${" + format(wrap.inner()) + "}\"";
            case Variable variable -> variable.name();
            case SplatItem _ -> splatItemText;
            case GetAttribute get -> format(get.source()) + "." + get.name();
            case GetIndex get -> format(get.source()) + "[" + format(get.key()) + "]";
            case Splat splat ->
                formatSplat(format(splat.source()) + (splat.attributesOnly() ? ".*" : "[*]"), splat.itemExpression());
            case FunctionCall call ->
                call.name() + "(" + formatList(call.arguments()) + (call.expandFinal() ? "..." : "") + ")";
            case Unary unary -> unary.operator().symbol() + format(unary.operand());
            case Binary binary ->
                format(binary.left()) + " " + binary.operator().symbol() + " " + format(binary.right());
            case Conditional conditional ->
                format(conditional.condition()) + " ? " + format(conditional.whenTrue()) + " : "
                        + format(conditional.whenFalse());
            case TupleConstructor tuple -> "[" + formatList(tuple.items()) + "]";
            case ObjectConstructor object ->
                object.entries().stream().map(this::formatEntry).collect(Collectors.joining(", ", "{", "}"));
            case ForTuple loop ->
                "[" + formatHeader(loop.header()) + " : " + format(loop.value()) + formatCondition(loop.condition())
                        + "]";
            case ForObject loop ->
                "{" + formatHeader(loop.header()) + " : " + format(loop.key())
                        + " => " + format(loop.value()) + (loop.grouping() ? "..." : "")
                        + formatCondition(loop.condition()) + "}";
            case Parentheses parentheses -> "(" + format(parentheses.inner()) + ")";
        };
    }

    private static String formatLiteral(Literal literal) {
        return switch (literal) {
            case Literal.Text text -> ValuePrinter.quote(text.value());
            case Literal.Decimal decimal -> decimal.value().toString();
            case Literal.Bool bool -> Boolean.toString(bool.value());
            case Literal.Null _ -> "null";
        };
    }

    private String formatSplat(String prefix, Expression itemExpression) {
        return new ExpressionPrinter(prefix).format(itemExpression);
    }

    private String formatList(List<Expression> expressions) {
        return expressions.stream().map(this::format).collect(Collectors.joining(", "));
    }

    private String formatEntry(ObjectEntry entry) {
        return format(entry.key()) + " = " + format(entry.value());
    }

    private String formatHeader(LoopHeader header) {
        String key = header.keyVariable() == null ? "" : header.keyVariable() + ", ";
        return "for " + key + header.valueVariable() + " in " + format(header.collection());
    }

    private String formatCondition(@Nullable Expression condition) {
        return condition == null ? "" : " if " + format(condition);
    }

    private String formatParts(List<TemplatePart> parts) {
        return concatenate(parts.stream().map(this::formatPart).toArray(String[]::new));
    }

    /** Joins the parts of a template. A text's last {@code $} or {@code %} would escape a sequence that starts with the same. */
    private static String concatenate(String... parts) {
        StringBuilder text = new StringBuilder();
        for (String part : parts) {
            int last = text.length() - 1;
            if (last >= 0 && (part.startsWith("${") || part.startsWith("%{")) && text.charAt(last) == part.charAt(0)) {
                text.replace(last, last + 1, "\\u%04x".formatted((int) part.charAt(0)));
            }
            text.append(part);
        }
        return text.toString();
    }

    private String formatPart(TemplatePart part) {
        return switch (part) {
            case TemplatePart.Text text -> {
                String quoted = ValuePrinter.quote(text.value());
                yield quoted.substring(1, quoted.length() - 1);
            }
            case TemplatePart.Interpolation interpolation -> "${" + format(interpolation.expression()) + "}";
            case TemplatePart.IfDirective conditional ->
                concatenate(
                        "%{if " + format(conditional.condition()) + "}",
                        formatParts(conditional.whenTrue()),
                        "%{else}",
                        formatParts(conditional.whenFalse()),
                        "%{endif}");
            case TemplatePart.ForDirective loop ->
                "%{" + formatHeader(loop.header()) + "}" + concatenate(formatParts(loop.body()), "%{endfor}");
        };
    }
}
