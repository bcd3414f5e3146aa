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

    private static final java.util.regex.Pattern GROUP =
            java.util.regex.Pattern.compile("\\$(?:(\\$)|([A-Za-z0-9_]+)|\\{([A-Za-z0-9_]+)})");

    private final String template;
    private final Pattern pattern;

    public RegexReplacement(String template, Pattern pattern) {
        this.template = template;
        this.pattern = pattern;
    }

    public void append(Matcher match, StringBuilder to) {
        int done = 0;
        for (MatchResult use : GROUP.matcher(template).results().toList()) {
            to.append(template, done, use.start());
            done = use.end();
            if (use.group(1) != null) {
                to.append('$');
            } else {
                to.append(group(match, use.group(2) != null ? use.group(2) : use.group(3)));
            }
        }
        to.append(template, done, template.length());
    }

    private String group(Matcher match, String name) {
        boolean number = name.length() < 6 && name.chars().allMatch(letter -> letter >= '0' && letter <= '9');
        int index = number ? Integer.parseInt(name) : pattern.namedGroups().getOrDefault(name, -1);
        String text = index >= 0 && index <= pattern.groupCount() ? match.group(index) : null;
        return text == null ? "" : text;
    }
}
