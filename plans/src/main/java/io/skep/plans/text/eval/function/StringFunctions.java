package io.skep.plans.text.eval.function;

import static io.skep.plans.text.eval.function.ParameterType.INTEGER;
import static io.skep.plans.text.eval.function.ParameterType.LIST;
import static io.skep.plans.text.eval.function.ParameterType.TEXT;

import io.skep.plans.hcl.codec.Graphemes;
import io.skep.plans.hcl.codec.OperandException;
import io.skep.plans.hcl.codec.ValueLimits;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Bool;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.regex.Pattern;

/** Functions that operate on strings. */
final class StringFunctions {

    static final List<Function> ALL = List.of(
            Function.named("upper")
                    .param(TEXT, "str")
                    .implementedBy(args -> new Text(mapCodePoints(args.text(0), Character::toUpperCase))),
            Function.named("lower")
                    .param(TEXT, "str")
                    .implementedBy(args -> new Text(mapCodePoints(args.text(0), Character::toLowerCase))),
            Function.named("title").param(TEXT, "str").implementedBy(args -> new Text(toTitleCase(args.text(0)))),
            Function.named("strrev")
                    .param(TEXT, "str")
                    .implementedBy(args -> new Text(
                            String.join("", Graphemes.split(args.text(0)).reversed()))),
            Function.named("chomp")
                    .param(TEXT, "str")
                    .implementedBy(args -> new Text(args.text(0).replaceAll("[\\r\\n]+\\z", ""))),
            Function.named("indent").param(INTEGER, "spaces").param(TEXT, "str").implementedBy(StringFunctions::indent),
            Function.named("trimspace")
                    .param(TEXT, "str")
                    .implementedBy(args -> trim(args.text(0), StringFunctions::isSpace)),
            Function.named("trim")
                    .param(TEXT, "str")
                    .param(TEXT, "cutset")
                    .implementedBy(args -> trim(args.text(0), c -> args.text(1).indexOf(c) >= 0)),
            Function.named("trimprefix")
                    .param(TEXT, "str")
                    .param(TEXT, "prefix")
                    .implementedBy(StringFunctions::trimPrefix),
            Function.named("trimsuffix")
                    .param(TEXT, "str")
                    .param(TEXT, "suffix")
                    .implementedBy(StringFunctions::trimSuffix),
            Function.named("substr")
                    .param(TEXT, "str")
                    .param(INTEGER, "offset")
                    .param(INTEGER, "length")
                    .implementedBy(StringFunctions::substring),
            Function.named("startswith")
                    .param(TEXT, "str")
                    .param(TEXT, "prefix")
                    .allowsUnknownFrom(0)
                    .implementedBy(StringFunctions::startsWith),
            Function.named("endswith")
                    .param(TEXT, "str")
                    .param(TEXT, "suffix")
                    .implementedBy(args -> new Bool(args.text(0).endsWith(args.text(1)))),
            Function.named("strcontains")
                    .param(TEXT, "str")
                    .param(TEXT, "substr")
                    .implementedBy(args -> new Bool(args.text(0).contains(args.text(1)))),
            Function.named("join")
                    .param(TEXT, "separator")
                    .varargs(LIST, "lists")
                    .implementedBy(StringFunctions::join),
            Function.named("split").param(TEXT, "separator").param(TEXT, "str").implementedBy(StringFunctions::split));

    private StringFunctions() {}

    private static Value startsWith(FunctionArguments args) {
        if (args.values().stream().noneMatch(OpaqueValues::isUnknown)) {
            return new Bool(args.text(0).startsWith(args.text(1)));
        }
        if (args.get(0) instanceof Value.Later later && args.get(1) instanceof Text(String prefix)) {
            String start = later.outline().example() instanceof Text(String text) ? text : "";
            if (start.length() >= prefix.length()) {
                return new Bool(start.startsWith(prefix));
            }
        }
        return ResultTypes.of("startswith").unknown();
    }

    /** Maps each code point separately, so that the length never changes. For example, \u00df stays as it is. */
    private static String mapCodePoints(String text, IntUnaryOperator mapper) {
        return text.codePoints()
                .map(mapper)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    private static boolean isSpace(int c) {
        return Character.isSpaceChar(c) || (c >= '\t' && c <= '\r') || c == 0x85;
    }

    private static String toTitleCase(String text) {
        StringBuilder result = new StringBuilder();
        boolean inWord = false;
        for (int c : text.codePoints().toArray()) {
            result.appendCodePoint(inWord ? c : Character.toTitleCase(c));
            inWord = Character.isLetterOrDigit(c) || c == '_';
        }
        return result.toString();
    }

    private static Value indent(FunctionArguments args) {
        int spaces = args.integer(0);
        if (spaces < 0) {
            throw OperandException.invalidArgument(0, "The number of spaces must not be negative.");
        }
        ValueLimits.checkStringLength(
                (long) spaces * args.text(1).lines().count() + args.text(1).length());
        return new Text(args.text(1).replace("\n", "\n" + " ".repeat(spaces)));
    }

    private static Value trim(String text, IntPredicate isCut) {
        int start = 0;
        while (start < text.length() && isCut.test(text.codePointAt(start))) {
            start += Character.charCount(text.codePointAt(start));
        }
        int end = text.length();
        while (end > start && isCut.test(text.codePointBefore(end))) {
            end -= Character.charCount(text.codePointBefore(end));
        }
        return new Text(text.substring(start, end));
    }

    private static Value trimPrefix(FunctionArguments args) {
        String text = args.text(0);
        String prefix = args.text(1);
        return new Text(text.startsWith(prefix) ? text.substring(prefix.length()) : text);
    }

    private static Value trimSuffix(FunctionArguments args) {
        String text = args.text(0);
        String suffix = args.text(1);
        return new Text(text.endsWith(suffix) ? text.substring(0, text.length() - suffix.length()) : text);
    }

    /**
     * Returns a substring, counted in grapheme clusters. A negative offset counts from the end, and a negative length
     * selects the rest of the string.
     */
    private static Value substring(FunctionArguments args) {
        List<String> graphemes = Graphemes.split(args.text(0));
        int size = graphemes.size();
        int offset = args.integer(1);
        int length = args.integer(2);
        int start = Math.min(size, offset < 0 ? Math.max(0, size + offset) : offset);
        long end = length < 0 ? size : Math.min(size, (long) start + length);
        return new Text(String.join("", graphemes.subList(start, (int) end)));
    }

    private static Value join(FunctionArguments args) {
        if (args.count() < 2) {
            throw args.callFailure("at least one list is required.");
        }
        List<String> parts = new ArrayList<>();
        for (int index = 1; index < args.count(); index++) {
            parts.addAll(args.strings(index));
        }
        long separators = (long) parts.size() * args.text(0).length();
        ValueLimits.checkStringLength(
                separators + parts.stream().mapToLong(String::length).sum());
        return new Text(String.join(args.text(0), parts));
    }

    private static Value split(FunctionArguments args) {
        if (args.text(0).isEmpty()) {
            return Values.texts(Graphemes.split(args.text(1)));
        }
        List<String> parts = Arrays.asList(args.text(1).split(Pattern.quote(args.text(0)), -1));
        ValueLimits.checkElementCount(parts.size());
        return Values.texts(parts);
    }
}
