package io.skep.plans.text.eval.function;

import static io.skep.plans.text.eval.function.ParameterType.TEXT;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.skep.plans.hcl.codec.RegexReplacement;
import io.skep.plans.hcl.codec.RegexSize;
import io.skep.plans.hcl.codec.ValueLimits;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Searching and replacing in strings, with RE2's regular expressions: no pattern takes more than linear time, and so there
 * are no back references and no looking around.
 */
final class RegexFunctions {

    private static final int LONGEST_PATTERN = 10_000;
    private static final int LARGEST_PATTERN = 100_000;
    private static final java.util.regex.Pattern NAMED =
            java.util.regex.Pattern.compile("(?<!\\\\)\\(\\?<(?=[A-Za-z])");

    static final List<Function> ALL = List.of(
            Function.named("replace")
                    .takes(TEXT, "str")
                    .takes(TEXT, "substr")
                    .takes(TEXT, "replace")
                    .gives(RegexFunctions::replaced),
            Function.named("regex").takes(TEXT, "pattern").takes(TEXT, "string").gives(RegexFunctions::first),
            Function.named("regexall")
                    .takes(TEXT, "pattern")
                    .takes(TEXT, "string")
                    .gives(RegexFunctions::all));

    private RegexFunctions() {}

    private static Value replaced(FunctionArguments with) {
        String search = with.text(1);
        String text = with.text(0);
        if (search.length() > 1 && search.startsWith("/") && search.endsWith("/")) {
            return new Text(replaced(text, pattern(search.substring(1, search.length() - 1), 1), with.text(2)));
        }
        long growth = (long) (text.length() + 1) * with.text(2).length();
        ValueLimits.text(search.isEmpty() ? growth : Math.max(growth / search.length(), text.length()));
        return new Text(text.replace(search, with.text(2)));
    }

    private static String replaced(String text, Pattern pattern, String replacement) {
        RegexReplacement with = new RegexReplacement(replacement, pattern);
        StringBuilder replaced = new StringBuilder();
        Matcher matcher = pattern.matcher(text);
        int done = 0;
        int lastEnd = -1;
        while (matcher.find()) {
            if (isNew(matcher, lastEnd)) {
                with.append(matcher, replaced.append(text, done, matcher.start()));
                ValueLimits.text(replaced.length());
                done = matcher.end();
            }
            lastEnd = matcher.end();
        }
        return replaced.append(text, done, text.length()).toString();
    }

    /** An empty match right behind another match is none of its own. */
    private static boolean isNew(Matcher matcher, int lastEnd) {
        return matcher.end() > matcher.start() || matcher.start() != lastEnd;
    }

    private static Value first(FunctionArguments with) {
        Pattern pattern = pattern(with.text(0), 0);
        Matcher matcher = pattern.matcher(with.text(1));
        if (!matcher.find()) {
            throw with.failed("the pattern does not match any part of the string.");
        }
        return match(pattern, matcher);
    }

    private static Value all(FunctionArguments with) {
        Pattern pattern = pattern(with.text(0), 0);
        Matcher matcher = pattern.matcher(with.text(1));
        List<Value> found = new ArrayList<>();
        int lastEnd = -1;
        while (matcher.find()) {
            if (isNew(matcher, lastEnd)) {
                found.add(match(pattern, matcher));
                ValueLimits.elements(found.size());
            }
            lastEnd = matcher.end();
        }
        return new Items(found);
    }

    private static Pattern pattern(String text, int argument) {
        if (text.length() > LONGEST_PATTERN) {
            throw FunctionArguments.wrong(argument, "A regular expression may have up to " + LONGEST_PATTERN + " characters.");
        }
        if (RegexSize.of(text) > LARGEST_PATTERN) {
            throw FunctionArguments.wrong(argument, "The counted repetitions of this regular expression are too many.");
        }
        Pattern pattern;
        try {
            pattern = Pattern.compile(NAMED.matcher(text).replaceAll("(?P<"));
        } catch (PatternSyntaxException wrong) {
            throw FunctionArguments.wrong(argument, "This is not a regular expression: " + wrong.getDescription() + ".");
        }
        int named = pattern.namedGroups().size();
        if (argument == 0 && named > 0 && named != pattern.groupCount()) {
            throw FunctionArguments.wrong(argument, "A pattern may have named groups or groups without a name, not both.");
        }
        return pattern;
    }

    private static Value match(Pattern pattern, Matcher matcher) {
        if (!pattern.namedGroups().isEmpty()) {
            TreeMap<String, Value> groups = new TreeMap<>();
            pattern.namedGroups().forEach((name, number) -> groups.put(name, text(matcher.group(number))));
            return new Entries(groups);
        }
        if (pattern.groupCount() == 0) {
            return text(matcher.group());
        }
        List<Value> groups = new ArrayList<>();
        for (int number = 1; number <= pattern.groupCount(); number++) {
            groups.add(text(matcher.group(number)));
        }
        return new Items(groups);
    }

    private static Value text(@Nullable String group) {
        return group == null ? Value.NOTHING : new Text(group);
    }
}
