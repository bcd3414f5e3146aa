package io.skep.plans.text.eval.function;

import static io.skep.plans.text.eval.function.ParameterType.TEXT;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.skep.plans.hcl.codec.OperandException;
import io.skep.plans.hcl.codec.RegexSize;
import io.skep.plans.hcl.codec.ValueLimits;
import io.skep.plans.text.value.Parts;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import org.jspecify.annotations.Nullable;

/**
 * Functions that search and replace with RE2 regular expressions. Matching takes linear time, so backreferences and
 * lookaround are not supported.
 */
final class RegexFunctions {

    private static final int MAX_PATTERN_LENGTH = 10_000;
    private static final int MAX_EXPANDED_SIZE = 100_000;
    private static final java.util.regex.Pattern NAMED_GROUP_START =
            java.util.regex.Pattern.compile("(?<!\\\\)\\(\\?<(?=[A-Za-z])");

    static final List<Function> ALL = List.of(
            Function.named("replace")
                    .param(TEXT, "str")
                    .param(TEXT, "substr")
                    .param(TEXT, "replace")
                    .implementedBy(RegexFunctions::replace),
            Function.named("regex")
                    .param(TEXT, "pattern")
                    .param(TEXT, "string")
                    .implementedBy(RegexFunctions::findFirst),
            Function.named("regexall")
                    .param(TEXT, "pattern")
                    .param(TEXT, "string")
                    .implementedBy(RegexFunctions::findAll));
    private static final java.util.regex.Pattern GROUP_REFERENCE =
            java.util.regex.Pattern.compile("\\$(?:(\\$)|([A-Za-z0-9_]+)|\\{([A-Za-z0-9_]+)})");

    private RegexFunctions() {}

    private static Value replace(FunctionArguments args) {
        String search = args.text(1);
        String text = args.text(0);
        if (search.length() > 1 && search.startsWith("/") && search.endsWith("/")) {
            return new Text(replace(text, compile(search.substring(1, search.length() - 1), 1), args.text(2)));
        }
        long growth = (long) (text.length() + 1) * args.text(2).length();
        ValueLimits.checkStringLength(search.isEmpty() ? growth : Math.max(growth / search.length(), text.length()));
        return new Text(text.replace(search, args.text(2)));
    }

    private static String replace(String text, Pattern pattern, String replacement) {

        StringBuilder result = new StringBuilder();
        Matcher matcher = pattern.matcher(text);
        int position = 0;
        int lastEnd = -1;
        while (matcher.find()) {
            if (isDistinctMatch(matcher, lastEnd)) {
                appendReplacement(replacement, pattern, matcher, result.append(text, position, matcher.start()));
                ValueLimits.checkStringLength(result.length());
                position = matcher.end();
            }
            lastEnd = matcher.end();
        }
        return result.append(text, position, text.length()).toString();
    }

    /** Returns false for an empty match that directly follows another match, which is skipped, and true otherwise. */
    private static boolean isDistinctMatch(Matcher matcher, int lastEnd) {
        return matcher.end() > matcher.start() || matcher.start() != lastEnd;
    }

    private static Value findFirst(FunctionArguments args) {
        Pattern pattern = compile(args.text(0), 0);
        Matcher matcher = pattern.matcher(args.text(1));
        if (!matcher.find()) {
            throw args.callFailure("the pattern does not match any part of the string.");
        }
        return matchValue(pattern, matcher);
    }

    private static Value findAll(FunctionArguments args) {
        Pattern pattern = compile(args.text(0), 0);
        Matcher matcher = pattern.matcher(args.text(1));
        List<Value> matches = new ArrayList<>();
        int lastEnd = -1;
        while (matcher.find()) {
            if (isDistinctMatch(matcher, lastEnd)) {
                matches.add(matchValue(pattern, matcher));
                ValueLimits.checkElementCount(matches.size());
            }
            lastEnd = matcher.end();
        }
        return new Items(matches);
    }

    private static Pattern compile(String text, int argumentIndex) {
        if (text.length() > MAX_PATTERN_LENGTH) {
            throw OperandException.invalidArgument(
                    argumentIndex, "A regular expression can have at most " + MAX_PATTERN_LENGTH + " characters.");
        }
        if (RegexSize.estimate(text) > MAX_EXPANDED_SIZE) {
            throw OperandException.invalidArgument(
                    argumentIndex, "The regular expression is too large once its counted repetitions are expanded.");
        }
        Pattern pattern;
        try {
            pattern = Pattern.compile(NAMED_GROUP_START.matcher(text).replaceAll("(?P<"));
        } catch (PatternSyntaxException e) {
            throw OperandException.invalidArgument(
                    argumentIndex, "Invalid regular expression: " + e.getDescription() + ".");
        }
        int namedGroupCount = pattern.namedGroups().size();
        if (argumentIndex == 0 && namedGroupCount > 0 && namedGroupCount != pattern.groupCount()) {
            throw OperandException.invalidArgument(argumentIndex, "A pattern cannot mix named and unnamed groups.");
        }
        return pattern;
    }

    private static Value matchValue(Pattern pattern, Matcher matcher) {
        if (!pattern.namedGroups().isEmpty()) {
            return Parts.toEntries(pattern.namedGroups(), number -> textOrNull(matcher.group(number)));
        }
        if (pattern.groupCount() == 0) {
            return textOrNull(matcher.group());
        }
        List<Value> groups = new ArrayList<>();
        for (int number = 1; number <= pattern.groupCount(); number++) {
            groups.add(textOrNull(matcher.group(number)));
        }
        return new Items(groups);
    }

    private static Value textOrNull(@Nullable String group) {
        return group == null ? Value.NOTHING : new Text(group);
    }

    /**
     * Expands the replacement template for a match. {@code $1}, {@code $name} and {@code ${name}} refer to
     * groups, {@code $$} is a dollar sign, and everything else is literal. A name extends over all following letters,
     * digits and underscores. A group that does not exist expands to the empty string.
     */
    private static void appendReplacement(String template, Pattern pattern, Matcher match, StringBuilder output) {
        int position = 0;
        for (MatchResult reference : GROUP_REFERENCE.matcher(template).results().toList()) {
            output.append(template, position, reference.start());
            position = reference.end();
            if (reference.group(1) != null) {
                output.append('$');
            } else {
                output.append(groupText(
                        pattern, match, reference.group(2) != null ? reference.group(2) : reference.group(3)));
            }
        }
        output.append(template, position, template.length());
    }

    private static String groupText(Pattern pattern, Matcher match, String name) {
        boolean isNumber = name.length() < 6 && name.chars().allMatch(c -> c >= '0' && c <= '9');
        int index = isNumber ? Integer.parseInt(name) : pattern.namedGroups().getOrDefault(name, -1);
        String text = index >= 0 && index <= pattern.groupCount() ? match.group(index) : null;
        return text == null ? "" : text;
    }
}
