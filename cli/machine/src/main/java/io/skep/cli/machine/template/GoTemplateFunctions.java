package io.skep.cli.machine.template;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.store.GoJson;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The functions that templates can call: Go's built-in functions and those that Docker adds. */
final class GoTemplateFunctions {
    private static final Set<String> NAMES = Set.of(
            "and",
            "or",
            "not",
            "eq",
            "ne",
            "lt",
            "le",
            "gt",
            "ge",
            "len",
            "index",
            "print",
            "printf",
            "println",
            "json",
            "prettyjson",
            "join",
            "split",
            "lower",
            "upper",
            "title");
    private static final Pattern FORMAT_VERB = Pattern.compile("%(-?\\d*)([%vsdqtf])");

    /** Go formats numbers of this magnitude and above with an exponent. */
    private static final BigDecimal EXPONENT_THRESHOLD = new BigDecimal("1e21");

    private GoTemplateFunctions() {}

    static boolean isKnown(String name) {
        return NAMES.contains(name);
    }

    /** Returns whether Go treats the value as true, meaning that it is not null, false, zero or empty. */
    static boolean isTruthy(@Nullable Object value) {
        return switch (value) {
            case null -> false;
            case Boolean bool -> bool;
            case String text -> !text.isEmpty();
            case Number number -> new BigDecimal(number.toString()).signum() != 0;
            case List<?> list -> !list.isEmpty();
            case Map<?, ?> map -> !map.isEmpty();
            default -> true;
        };
    }

    static @Nullable Object call(String name, List<@Nullable Object> args) {
        return switch (name) {
            case "and" -> shortCircuit(args, false);
            case "or" -> shortCircuit(args, true);
            case "not" -> !isTruthy(argument(name, args, 1, 0));
            case "eq" -> {
                Object first = argument(name, args, 2, 0);
                yield args.stream().skip(1).anyMatch(candidate -> equal(first, candidate));
            }
            case "ne" -> !equal(argument(name, args, 2, 0), args.get(1));
            case "lt" -> compare(name, args) < 0;
            case "le" -> compare(name, args) <= 0;
            case "gt" -> compare(name, args) > 0;
            case "ge" -> compare(name, args) >= 0;
            case "len" -> length(argument(name, args, 1, 0));
            case "index" -> index(args);
            case "print" -> args.stream().map(GoTemplateFunctions::formatValue).collect(Collectors.joining());
            case "println" ->
                args.stream().map(GoTemplateFunctions::formatValue).collect(Collectors.joining(" ")) + "\n";
            case "printf" -> printf(args);
            case "json" -> GoJson.compact(argument(name, args, 1, 0));
            case "prettyjson" -> GoJson.prettySorted(argument(name, args, 1, 0));
            case "join" -> {
                Object list = argument(name, args, 2, 0);
                yield list instanceof List<?> elements
                        ? elements.stream()
                                .map(GoTemplateFunctions::formatValue)
                                .collect(Collectors.joining(formatValue(args.get(1))))
                        : formatValue(list);
            }
            case "split" ->
                Arrays.asList(
                        formatValue(argument(name, args, 2, 0)).split(Pattern.quote(formatValue(args.get(1))), -1));
            case "lower" -> formatValue(argument(name, args, 1, 0)).toLowerCase(Locale.ROOT);
            case "upper" -> formatValue(argument(name, args, 1, 0)).toUpperCase(Locale.ROOT);
            case "title" -> {
                String text = formatValue(argument(name, args, 1, 0));
                yield text.isEmpty() ? text : text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
            }
            default -> throw new IllegalArgumentException(name);
        };
    }

    private static @Nullable Object argument(String name, List<@Nullable Object> args, int required, int position) {
        if (args.size() < required) {
            throw MachineError.failed("template: :1:2: executing \"\" at <" + name + ">: wrong number of args for "
                    + name + ": want " + required + " got " + args.size());
        }
        return args.get(position);
    }

    /** Returns the first argument whose truth value equals {@code target}, or else the last argument. */
    private static @Nullable Object shortCircuit(List<@Nullable Object> args, boolean target) {
        for (Object arg : args) {
            if (isTruthy(arg) == target) {
                return arg;
            }
        }
        return args.isEmpty() ? null : args.getLast();
    }

    private static boolean equal(@Nullable Object left, @Nullable Object right) {
        return (left instanceof Number && right instanceof Number)
                ? toDecimal(left).compareTo(toDecimal(right)) == 0
                : Objects.equals(left, right);
    }

    private static int compare(String name, List<@Nullable Object> args) {
        Object left = argument(name, args, 2, 0);
        Object right = args.get(1);
        if (left instanceof Number && right instanceof Number) {
            return toDecimal(left).compareTo(toDecimal(right));
        }
        if (left instanceof String text && right instanceof String otherText) {
            return text.compareTo(otherText);
        }
        throw MachineError.failed("template: :1: error calling " + name + ": incompatible types for comparison");
    }

    private static BigDecimal toDecimal(Object value) {
        return new BigDecimal(value.toString());
    }

    private static int length(@Nullable Object value) {
        return switch (value) {
            case String text -> text.length();
            case List<?> list -> list.size();
            case Map<?, ?> map -> map.size();
            case null, default ->
                throw MachineError.failed("template: :1: error calling len: len of " + formatValue(value));
        };
    }

    private static @Nullable Object index(List<@Nullable Object> args) {
        Object value = argument("index", args, 1, 0);
        for (Object index : args.subList(1, args.size())) {
            value = switch (value) {
                case Map<?, ?> map -> map.get(String.valueOf(index));
                case List<?> list -> {
                    int position = index instanceof Number number ? number.intValue() : -1;
                    if (position < 0 || position >= list.size()) {
                        throw MachineError.failed("template: :1: error calling index: index out of range: " + index);
                    }
                    yield list.get(position);
                }
                case null, default ->
                    throw MachineError.failed(
                            "template: :1: error calling index: can't index item of " + formatValue(value));
            };
        }
        return value;
    }

    /** Implements {@code printf} with the verbs {@code %v %s %d %q %t %f} and widths. */
    private static String printf(List<@Nullable Object> args) {
        List<@Nullable Object> remaining = new ArrayList<>(args);
        String format = formatValue(remaining.isEmpty() ? "" : remaining.removeFirst());
        Collections.reverse(remaining);
        return FORMAT_VERB
                .matcher(format)
                .replaceAll(verb -> Matcher.quoteReplacement(formatVerb(verb.group(1), verb.group(2), remaining)));
    }

    private static String formatVerb(String width, String verb, List<@Nullable Object> remaining) {
        if (verb.equals("%")) {
            return "%";
        }
        if (remaining.isEmpty()) {
            return "%!" + verb + "(MISSING)";
        }
        String text = formatValue(remaining.removeLast());
        String quoted = verb.equals("q") ? GoJson.compact(text) : text;
        return width.isEmpty() || width.equals("-") ? quoted : String.format(Locale.ROOT, "%" + width + "s", quoted);
    }

    /** Formats values as Go's {@code fmt} package does with {@code %v}. */
    static String formatValue(@Nullable Object value) {
        return value == null ? "<no value>" : formatNested(value);
    }

    private static String formatNested(@Nullable Object value) {
        return switch (value) {
            case null -> "<nil>";
            case Map<?, ?> map -> {
                Map<String, @Nullable Object> sorted = new TreeMap<>();
                map.forEach((name, element) -> sorted.put(String.valueOf(name), element));
                yield sorted.entrySet().stream()
                        .map(entry -> entry.getKey() + ":" + formatNested(entry.getValue()))
                        .collect(Collectors.joining(" ", "map[", "]"));
            }
            case List<?> list ->
                list.stream().map(GoTemplateFunctions::formatNested).collect(Collectors.joining(" ", "[", "]"));
            case Number number -> formatNumber(number);
            default -> value.toString();
        };
    }

    private static String formatNumber(Number number) {
        BigDecimal decimal = new BigDecimal(number.toString());
        if (decimal.abs().compareTo(EXPONENT_THRESHOLD) >= 0) {
            return number.toString();
        }
        return decimal.signum() == 0 ? "0" : decimal.stripTrailingZeros().toPlainString();
    }
}
