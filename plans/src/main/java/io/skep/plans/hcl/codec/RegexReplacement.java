package io.skep.plans.hcl.codec;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import java.util.regex.MatchResult;

/**
 * The replacement template for a regular expression match. {@code $1}, {@code $name} and {@code ${name}} refer to
 * groups, {@code $$} is a dollar sign, and everything else is literal. A name extends over all following letters,
 * digits and underscores. A group that does not exist expands to the empty string.
 */
public final class RegexReplacement {

    private static final java.util.regex.Pattern GROUP_REFERENCE =
            java.util.regex.Pattern.compile("\\$(?:(\\$)|([A-Za-z0-9_]+)|\\{([A-Za-z0-9_]+)})");

    private final String template;
    private final Pattern pattern;

    public RegexReplacement(String template, Pattern pattern) {
        this.template = template;
        this.pattern = pattern;
    }

    public void append(Matcher match, StringBuilder output) {
        int position = 0;
        for (MatchResult reference : GROUP_REFERENCE.matcher(template).results().toList()) {
            output.append(template, position, reference.start());
            position = reference.end();
            if (reference.group(1) != null) {
                output.append('$');
            } else {
                output.append(groupText(match, reference.group(2) != null ? reference.group(2) : reference.group(3)));
            }
        }
        output.append(template, position, template.length());
    }

    private String groupText(Matcher match, String name) {
        boolean isNumber = name.length() < 6 && name.chars().allMatch(c -> c >= '0' && c <= '9');
        int index = isNumber ? Integer.parseInt(name) : pattern.namedGroups().getOrDefault(name, -1);
        String text = index >= 0 && index <= pattern.groupCount() ? match.group(index) : null;
        return text == null ? "" : text;
    }
}
