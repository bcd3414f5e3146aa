package io.skep.plans.text.eval.function;

import static io.skep.plans.text.eval.function.ParameterType.NULLABLE;
import static io.skep.plans.text.eval.function.ParameterType.TEXT;

import io.skep.plans.hcl.codec.Graphemes;
import io.skep.plans.hcl.codec.JsonEncoder;
import io.skep.plans.hcl.codec.OperandException;
import io.skep.plans.hcl.codec.ValueLimits;
import io.skep.plans.hcl.syntax.Dialect;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.ValuePrinter;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Renders a format string. Supports the verbs {@code %v %#v %s %q %d %b %o %x %X %e %E %f %g %G %t %%}, the flags
 * {@code - + 0 #} and space, width, precision, and explicit argument indexes such as {@code %[2]s}.
 */
final class FormatString {

    private static final Pattern VERB = Pattern.compile("%([-+ 0#]*)(\\d+)?(?:\\.(\\d+)?)?(?:\\[(\\d+)])?([a-zA-Z%])?");
    private static final Pattern HAS_PRECISION = Pattern.compile("%[-+ 0#]*\\d*\\.");
    private static final int MAX_WIDTH = 10_000;
    private static final int DEFAULT_EXPONENT_THRESHOLD = 6;
    /** The functions {@code format} and {@code formatlist}. */
    static final List<Function> FUNCTIONS = List.of(format(Dialect.SKEP), formatList(Dialect.SKEP));

    private final Dialect dialect;
    private final List<Value> values;
    private int nextIndex;
    private int usedCount;

    private FormatString(Dialect dialect, List<Value> values) {
        this.dialect = dialect;
        this.values = values;
    }

    static Function format(Dialect dialect) {
        return Function.named("format")
                .param(TEXT, "format")
                .varargs(NULLABLE, "args")
                .implementedBy(args -> new Text(
                        new FormatString(dialect, args.values().subList(1, args.count())).render(args.text(0))));
    }

    static Function formatList(Dialect dialect) {
        return Function.named("formatlist")
                .param(TEXT, "format")
                .varargs(NULLABLE, "args")
                .allowsUnknownFrom(1)
                .implementedBy(args -> formatRows(dialect, args));
    }

    private String render(String format) {
        StringBuilder output = new StringBuilder();
        Matcher verb = VERB.matcher(format);
        int position = 0;
        while (verb.find(position)) {
            output.append(format, position, verb.start()).append(renderVerb(verb));
            ValueLimits.checkStringLength(output.length());
            position = verb.end();
        }
        output.append(format, position, format.length());
        if (usedCount < values.size()) {
            throw OperandException.invalidArgument(usedCount + 1, "The format string has no verb for this argument.");
        }
        return output.toString();
    }

    private String renderVerb(Matcher verb) {
        String verbLetter = verb.group(5);
        if (verbLetter == null) {
            throw OperandException.invalidArgument(
                    0, "\"" + verb.group() + "\" in the format string is an incomplete verb. Use a verb such as %s.");
        }
        if (verbLetter.equals("%")) {
            if (verb.group().length() > 2) {
                throw OperandException.invalidArgument(
                        0,
                        "\"%%\" in the format string is a literal percent sign and takes no flags, width or precision.");
            }
            return "%";
        }
        int index = verb.group(4) == null ? nextIndex : parseBounded(verb.group(4)) - 1;
        if (index < 0 || index >= values.size()) {
            throw OperandException.invalidArgument(
                    0, "There is no argument for \"" + verb.group() + "\" in the format string.");
        }
        nextIndex = index + 1;
        usedCount = Math.max(usedCount, nextIndex);
        int precision = verb.group(3) != null
                ? parseBounded(verb.group(3))
                : HAS_PRECISION.matcher(verb.group()).find() ? 0 : -1;
        String body = formatValue(verbLetter.charAt(0), values.get(index), precision, index);
        String flags = verb.group(1);
        if (flags.contains("#")) {
            body = applyAlternateForm(verbLetter.charAt(0), body, values.get(index));
        }
        boolean isNumeric = "dboxXeEfgG".indexOf(verbLetter.charAt(0)) >= 0;
        if (isNumeric && !body.startsWith("-")) {
            body = (flags.contains("+") ? "+" : flags.contains(" ") ? " " : "") + body;
        }
        return pad(body, flags, verb.group(2) == null ? 0 : parseBounded(verb.group(2)), isNumeric);
    }

    private String formatValue(char verbLetter, Value value, int precision, int index) {
        return switch (verbLetter) {
            case 'v' -> formatDefault(value);
            case 's' -> truncate(requireString(value, index), precision);
            case 'q' ->
                dialect == Dialect.TERRAFORM
                        ? JsonEncoder.encode(new Text(truncate(requireString(value, index), precision)))
                        : ValuePrinter.quote(requireString(value, index));
            case 't' ->
                Boolean.toString(Conversions.toBool(value)
                        .orElseThrow(() -> typeMismatch(index, "true or false", value))
                        .truth());
            case 'd' -> requireInteger(value, index).toString();
            case 'b' -> requireInteger(value, index).toString(2);
            case 'o' -> requireInteger(value, index).toString(8);
            case 'x' -> requireInteger(value, index).toString(16);
            case 'X' -> requireInteger(value, index).toString(16).toUpperCase(Locale.ROOT);
            case 'f' ->
                requireNumber(value, index)
                        .setScale(precision < 0 ? 6 : precision, RoundingMode.HALF_EVEN)
                        .toPlainString();
            case 'e' -> formatScientific(requireNumber(value, index), precision < 0 ? 6 : precision);
            case 'E' ->
                formatScientific(requireNumber(value, index), precision < 0 ? 6 : precision)
                        .toUpperCase(Locale.ROOT);
            case 'g' -> formatGeneral(requireNumber(value, index), precision);
            case 'G' -> formatGeneral(requireNumber(value, index), precision).toUpperCase(Locale.ROOT);
            default ->
                throw OperandException.invalidArgument(0, "The format verb \"%" + verbLetter + "\" is not supported.");
        };
    }

    private static String pad(String body, String flags, int width, boolean isNumeric) {
        int padding = width - body.codePointCount(0, body.length());
        if (padding <= 0) {
            return body;
        }
        if (flags.contains("-")) {
            return body + " ".repeat(padding);
        }
        if (!flags.contains("0")) {
            return " ".repeat(padding) + body;
        }
        int sign = isNumeric && !body.isEmpty() && "+- ".indexOf(body.charAt(0)) >= 0 ? 1 : 0;
        return body.substring(0, sign) + "0".repeat(padding) + body.substring(sign);
    }

    private static String truncate(String text, int precision) {
        List<String> graphemes = precision < 0 ? List.of() : Graphemes.split(text);
        return precision < 0 || graphemes.size() <= precision ? text : String.join("", graphemes.subList(0, precision));
    }

    private static String formatDefault(Value value) {
        return switch (value) {
            case Value.Text(String text) -> text;
            case Value.Numeric number -> formatGeneral(number.number(), -1);
            case Value.Bool _,
                    Value.Nothing _,
                    Value.Items _,
                    Value.Unique _,
                    Value.Entries _,
                    Value.Later _,
                    Value.Secret _,
                    Value.Masked _ -> JsonEncoder.encode(value);
        };
    }

    /** Applies the {@code #} flag, which adds the radix prefix or selects JSON notation. */
    private static String applyAlternateForm(char verbLetter, String body, Value value) {
        String prefix = switch (verbLetter) {
            case 'x' -> "0x";
            case 'X' -> "0X";
            case 'b' -> "0b";
            case 'o' -> "0";
            default -> "";
        };
        if (verbLetter == 'v') {
            return JsonEncoder.encode(value);
        }
        return body.startsWith("-") ? "-" + prefix + body.substring(1) : prefix + body;
    }

    /** Formats a number without trailing zeros, using an exponent only if it is very large or very small. */
    private static String formatGeneral(BigDecimal number, int precision) {
        if (number.signum() == 0) {
            return "0";
        }
        int significantDigits = precision == 0 ? 1 : precision;
        BigDecimal rounded = (significantDigits < 0
                        ? number
                        : number.round(new MathContext(significantDigits, RoundingMode.HALF_EVEN)))
                .stripTrailingZeros();
        int digits = rounded.precision();
        int exponent = digits - rounded.scale() - 1;
        int exponentThreshold = significantDigits < 0
                ? DEFAULT_EXPONENT_THRESHOLD
                : significantDigits > digits && digits > exponent ? digits : significantDigits;
        boolean plain = exponent >= -4 && exponent < exponentThreshold;
        return plain ? rounded.toPlainString() : formatScientific(rounded, digits - 1);
    }

    private static String formatScientific(BigDecimal number, int precision) {
        // Java writes the exponent of a ten-digit BigDecimal with one digit; Terraform always writes two.
        return String.format(Locale.ROOT, "%." + precision + "e", number).replaceFirst("(e[-+])(\\d)$", "$10$2");
    }

    private static String requireString(Value value, int index) {
        return Conversions.toText(value)
                .orElseThrow(() -> typeMismatch(index, "a string", value))
                .text();
    }

    private static BigDecimal requireNumber(Value value, int index) {
        return Conversions.toNumber(value)
                .orElseThrow(() -> typeMismatch(index, "a number", value))
                .number();
    }

    private static BigInteger requireInteger(Value value, int index) {
        BigDecimal number = requireNumber(value, index);
        if (number.scale() > 0) {
            throw typeMismatch(index, "a whole number", value);
        }
        return number.toBigInteger();
    }

    private static OperandException typeMismatch(int index, String expected, Value value) {
        return OperandException.invalidArgument(
                index + 1,
                "The format verb requires " + expected + ", but the argument is " + ValuePrinter.describeType(value)
                        + ".");
    }

    private static int parseBounded(String digits) {
        int number = digits.length() > 5 ? Integer.MAX_VALUE : Integer.parseInt(digits);
        if (number > MAX_WIDTH) {
            throw OperandException.invalidArgument(
                    0, "A width, precision or index in the format string is greater than " + MAX_WIDTH + ".");
        }
        return number;
    }

    /**
     * Formats once per element of the list arguments, which must have the same length. Other arguments are repeated.
     */
    private static Value formatRows(Dialect dialect, FunctionArguments args) {
        List<Value> values = args.values().subList(1, args.count());
        if (values.stream().anyMatch(value -> OpaqueValues.isUnknown(value) && !Function.isUnknownSingle(value))) {
            return OpaqueValues.UNKNOWN.with(ResultTypes.of("formatlist"));
        }
        List<Optional<List<Value>>> lists =
                values.stream().map(Conversions::toList).toList();
        List<Integer> sizes = lists.stream()
                .flatMap(Optional::stream)
                .map(List::size)
                .distinct()
                .toList();
        if (sizes.size() > 1) {
            throw args.callFailure("all lists must have the same length, but their lengths are " + sizes + ".");
        }
        int rowCount = sizes.isEmpty() ? 1 : sizes.getFirst();
        List<Value> texts = new ArrayList<>();
        long length = 0;
        for (int rowIndex = 0; rowIndex < rowCount; rowIndex++) {
            List<Value> row = new ArrayList<>();
            for (int index = 0; index < values.size(); index++) {
                row.add(lists.get(index).isPresent() ? lists.get(index).get().get(rowIndex) : values.get(index));
            }
            if (row.stream().anyMatch(OpaqueValues::containsUnknown)) {
                Entries call = Entries.NONE.with("text", args.get(0)).with("row", new Items(row));
                texts.add(new Value.Later(
                        new Value.Source(dialect.qualify("format") + "(text, row...)", call),
                        OpaqueValues.origins(row),
                        ResultTypes.of("format")));
                continue;
            }
            String text = new FormatString(dialect, row).render(args.text(0));
            length += text.length();
            ValueLimits.checkStringLength(length);
            texts.add(new Text(text));
        }
        return new Items(texts);
    }
}
