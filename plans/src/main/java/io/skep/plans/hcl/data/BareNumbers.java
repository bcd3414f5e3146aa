package io.skep.plans.hcl.data;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.ObjectConstructor;
import io.skep.plans.hcl.syntax.Expression.ObjectEntry;
import io.skep.plans.hcl.syntax.Expression.TupleConstructor;
import io.skep.plans.hcl.syntax.Literal;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Handles unquoted numbers in YAML files. YAML does not require quotes around strings, so {@code 20.10} or {@code 0027}
 * keeps its spelling and is read as a string wherever the schema expects a string.
 */
public final class BareNumbers {

    private BareNumbers() {}

    /**
     * Returns a YAML number as a string literal with its original spelling, if the predicate accepts that string.
     * Returns any other expression unchanged.
     */
    public static Expression toStringLiteral(Expression expression, Predicate<String> accepts) {
        return expression instanceof Literal.Decimal number && isYaml(number) && accepts.test(number.sourceText())
                ? new Literal.Text(number.sourceText(), number.range())
                : expression;
    }

    /** Rewrites each item of a YAML list, passing its index to the function. Returns any other expression unchanged. */
    public static Expression rewriteItems(Expression expression, BiFunction<Integer, Expression, Expression> rewrite) {
        return expression instanceof TupleConstructor list && isYaml(list)
                ? new TupleConstructor(
                        IntStream.range(0, list.items().size())
                                .mapToObj(index ->
                                        rewrite.apply(index, list.items().get(index)))
                                .toList(),
                        list.range())
                : expression;
    }

    /**
     * Rewrites each value of a YAML mapping, passing its key to the function, or an empty string if the key is
     * computed. Returns any other expression unchanged.
     */
    public static Expression rewriteEntries(Expression expression, BiFunction<String, Expression, Expression> rewrite) {
        if (!(expression instanceof ObjectConstructor object && isYaml(object))) {
            return expression;
        }
        return new ObjectConstructor(
                object.entries().stream()
                        .map(entry -> new ObjectEntry(
                                entry.key(),
                                rewrite.apply(
                                        entry.key() instanceof Literal.Text key ? key.value() : "", entry.value()),
                                entry.range()))
                        .toList(),
                object.requiresUniqueKeys(),
                object.range());
    }

    /**
     * Warns about each number in an untyped YAML value that loses its original spelling when it is converted to a
     * string.
     */
    public static void warnAboutLostSpelling(Expression expression, Consumer<Diagnostic> report) {
        if (!isYaml(expression)) {
            return;
        }
        if (expression instanceof TupleConstructor list) {
            list.items().forEach(item -> warnAboutLostSpelling(item, report));
        } else if (expression instanceof ObjectConstructor object) {
            object.entries().forEach(entry -> warnAboutLostSpelling(entry.value(), report));
        } else if (expression instanceof Literal.Decimal number) {
            String normalized = number.value().stripTrailingZeros().toPlainString();
            if (!normalized.equals(number.sourceText())) {
                report.accept(Diagnostic.warning(
                                "Number loses its original spelling",
                                number.sourceText() + " has no declared type, so skep reads it as the number "
                                        + normalized + ", even where it is used as a string.",
                                number.range())
                        .withHint("Write \"" + number.sourceText() + "\" in quotes for a string, or " + normalized
                                + " for the number."));
            }
        }
    }

    private static boolean isYaml(Expression expression) {
        String file = expression.range().file().toLowerCase(Locale.ROOT);
        return file.endsWith(".yaml") || file.endsWith(".yml");
    }
}
