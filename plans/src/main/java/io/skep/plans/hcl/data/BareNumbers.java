package io.skep.plans.hcl.data;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.hcl.syntax.ObjectConstructor;
import io.skep.plans.hcl.syntax.ObjectEntry;
import io.skep.plans.hcl.syntax.TupleConstructor;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** YAML needs no quotes around strings, so {@code 20.10} or {@code 0027} is a string if a string is expected. */
public final class BareNumbers {

    private BareNumbers() {}

    /** Returns a number of a YAML file as the string that was typed, if that string fits. Other expressions stay. */
    public static Expression asTyped(Expression expression, Predicate<String> fits) {
        return expression instanceof Literal.Decimal number && isYaml(number) && fits.test(number.written())
                ? new Literal.Text(number.written(), number.range())
                : expression;
    }

    /** Rewrites the items of a YAML list, each with its index. Other expressions stay. */
    public static Expression inItems(Expression expression, BiFunction<Integer, Expression, Expression> rewrite) {
        return expression instanceof TupleConstructor list && isYaml(list)
                ? new TupleConstructor(
                        IntStream.range(0, list.items().size())
                                .mapToObj(index ->
                                        rewrite.apply(index, list.items().get(index)))
                                .toList(),
                        list.range())
                : expression;
    }

    /** Rewrites the values of a YAML mapping, each with its key, which is empty if it is computed. Other expressions stay. */
    public static Expression inEntries(Expression expression, BiFunction<String, Expression, Expression> rewrite) {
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
                object.distinct(),
                object.range());
    }

    /** For a value without a declared type: warns about each number that loses its spelling when it is used as a string. */
    public static void warn(Expression expression, Consumer<Diagnostic> report) {
        if (!isYaml(expression)) {
            return;
        }
        if (expression instanceof TupleConstructor list) {
            list.items().forEach(item -> warn(item, report));
        } else if (expression instanceof ObjectConstructor object) {
            object.entries().forEach(entry -> warn(entry.value(), report));
        } else if (expression instanceof Literal.Decimal number) {
            String plain = number.value().stripTrailingZeros().toPlainString();
            if (!plain.equals(number.written())) {
                report.accept(Diagnostic.warning(
                                "Number is not kept as typed",
                                number.written() + " has no declared type, so it is the number " + plain
                                        + ", also where it is used as a string.",
                                number.range())
                        .withHint("Write \"" + number.written() + "\" in quotes for a string, or " + plain
                                + " for the number."));
            }
        }
    }

    private static boolean isYaml(Expression expression) {
        String file = expression.range().file().toLowerCase(Locale.ROOT);
        return file.endsWith(".yaml") || file.endsWith(".yml");
    }
}
