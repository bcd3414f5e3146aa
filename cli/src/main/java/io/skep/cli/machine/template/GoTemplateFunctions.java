package io.skep.cli.machine.template;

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
    private static final Pattern VERB = Pattern.compile("%(-?\\d*)([%vsdqtf])");

    private GoTemplateFunctions() {}

    static boolean isKnown(String name) {
        return NAMES.contains(name);
    }

    /** Returns whether Go treats the value as true, meaning that it is not null, false, zero or empty. */
    static boolean truth(@Nullable Object value) {
        return switch (value) {
            case null -> false;
            case Boolean truth -> truth;
            case String text -> !text.isEmpty();
            case Number number -> new BigDecimal(number.toString()).signum() != 0;
            case List<?> list -> !list.isEmpty();
            case Map<?, ?> map -> !map.isEmpty();
            default -> true;
        };
    }

    static @Nullable Object call(String name, List<@Nullable Object> given) {
        return switch (name) {
            case "and" -> firstOr(given, false);
            case "or" -> firstOr(given, true);
            case "not" -> !truth(argument(name, given, 1, 0));
            case "eq" -> {
                Object first = argument(name, given, 2, 0);
                yield given.stream().skip(1).anyMatch(each -> equal(first, each));
            }
            case "ne" -> !equal(argument(name, given, 2, 0), given.get(1));
            case "lt" -> compared(name, given) < 0;
            case "le" -> compared(name, given) <= 0;
            case "gt" -> compared(name, given) > 0;
            case "ge" -> compared(name, given) >= 0;
            case "len" -> length(argument(name, given, 1, 0));
            case "index" -> indexed(given);
            case "print" -> given.stream().map(GoValueFormat::of).collect(Collectors.joining());
            case "println" -> given.stream().map(GoValueFormat::of).collect(Collectors.joining(" ")) + "\n";
            case "printf" -> formatted(given);
            case "json" -> GoJson.line(argument(name, given, 1, 0));
            case "prettyjson" -> GoJson.lines(argument(name, given, 1, 0));
            case "join" -> {
                Object list = argument(name, given, 2, 0);
                yield list instanceof List<?> all
                        ? all.stream().map(GoValueFormat::of).collect(Collectors.joining(GoValueFormat.of(given.get(1))))
                        : GoValueFormat.of(list);
            }
            case "split" ->
                Arrays.asList(GoValueFormat.of(argument(name, given, 2, 0)).split(Pattern.quote(GoValueFormat.of(given.get(1))), -1));
            case "lower" -> GoValueFormat.of(argument(name, given, 1, 0)).toLowerCase(Locale.ROOT);
            case "upper" -> GoValueFormat.of(argument(name, given, 1, 0)).toUpperCase(Locale.ROOT);
            case "title" -> {
                String text = GoValueFormat.of(argument(name, given, 1, 0));
                yield text.isEmpty() ? text : text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
            }
            default -> throw new IllegalArgumentException(name);
        };
    }

    private static @Nullable Object argument(String name, List<@Nullable Object> given, int wanted, int place) {
        if (given.size() < wanted) {
            throw new GoTemplateException("template: :1:2: executing \"\" at <" + name + ">: wrong number of args for " + name
                    + ": want " + wanted + " got " + given.size());
        }
        return given.get(place);
    }

    /** Returns the first argument whose truth value equals {@code target}, or else the last argument. */
    private static @Nullable Object firstOr(List<@Nullable Object> given, boolean settles) {
        for (Object each : given) {
            if (truth(each) == settles) {
                return each;
            }
        }
        return given.isEmpty() ? null : given.getLast();
    }

    private static boolean equal(@Nullable Object one, @Nullable Object other) {
        return (one instanceof Number && other instanceof Number)
                ? number(one).compareTo(number(other)) == 0
                : Objects.equals(one, other);
    }

    private static int compared(String name, List<@Nullable Object> given) {
        Object one = argument(name, given, 2, 0);
        Object other = given.get(1);
        if (one instanceof Number && other instanceof Number) {
            return number(one).compareTo(number(other));
        }
        if (one instanceof String text && other instanceof String than) {
            return text.compareTo(than);
        }
        throw new GoTemplateException("template: :1: error calling " + name + ": incompatible types for comparison");
    }

    private static BigDecimal number(Object value) {
        return new BigDecimal(value.toString());
    }

    private static int length(@Nullable Object value) {
        return switch (value) {
            case String text -> text.length();
            case List<?> list -> list.size();
            case Map<?, ?> map -> map.size();
            case null, default ->
                throw new GoTemplateException("template: :1: error calling len: len of " + GoValueFormat.of(value));
        };
    }

    private static @Nullable Object indexed(List<@Nullable Object> given) {
        Object value = argument("index", given, 1, 0);
        for (Object index : given.subList(1, given.size())) {
            value = switch (value) {
                case Map<?, ?> map -> map.get(String.valueOf(index));
                case List<?> list -> {
                    int place = index instanceof Number number ? number.intValue() : -1;
                    if (place < 0 || place >= list.size()) {
                        throw new GoTemplateException("template: :1: error calling index: index out of range: " + index);
                    }
                    yield list.get(place);
                }
                case null, default ->
                    throw new GoTemplateException(
                            "template: :1: error calling index: can't index item of " + GoValueFormat.of(value));
            };
        }
        return value;
    }

    /** Implements {@code printf} with the verbs {@code %v %s %d %q %t %f} and widths. */
    private static String formatted(List<@Nullable Object> given) {
        List<@Nullable Object> left = new ArrayList<>(given);
        String format = GoValueFormat.of(left.isEmpty() ? "" : left.removeFirst());
        Collections.reverse(left);
        return VERB.matcher(format)
                .replaceAll(verb -> Matcher.quoteReplacement(shown(verb.group(1), verb.group(2), left)));
    }

    private static String shown(String width, String verb, List<@Nullable Object> left) {
        if (verb.equals("%")) {
            return "%";
        }
        if (left.isEmpty()) {
            return "%!" + verb + "(MISSING)";
        }
        String text = GoValueFormat.of(left.removeLast());
        String quoted = verb.equals("q") ? GoJson.line(text) : text;
        return width.isEmpty() || width.equals("-") ? quoted : String.format(Locale.ROOT, "%" + width + "s", quoted);
    }
}
