package io.skep.swarm.stack.compose.variables;

import io.skep.plans.text.value.HclLiterals;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Source;
import io.skep.plans.text.value.ValuePrinter;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A variable defined in a {@code .env} file.
 *
 * @param path the path of the file, relative to the topology directory
 * @param fileContent the content of the file
 * @param text the value, with {@link SensitiveMarks} for the sensitive variables that it refers to
 */
public record FileVariable(String path, String fileContent, String name, String text) {

    private static final String LINE_END = "[ \\t\\r]*$";
    private static final String COMMENT_OR_LINE_END = "(?:[ \\t]+#.*)?" + LINE_END;
    private static final String SINGLE_QUOTED = "'([^'\\n]*)'";

    /**
     * The ways to write a value: single-quoted, double-quoted and unquoted, first plain, and then
     * with a trailing comment or escape sequences. Group 1 of each pattern captures the value as it
     * is written. {@link #source} uses the first notation that yields the parsed value.
     */
    private static final List<Notation> NOTATIONS = List.of(
            Notation.literal(SINGLE_QUOTED + LINE_END),
            Notation.literal("\"([^\"\\\\$\\n]*)\"" + LINE_END),
            Notation.literal("([^'\"#$\\s](?:[^\\n$#]*[^\\n$#\\s])?)" + LINE_END),
            Notation.literal(SINGLE_QUOTED + COMMENT_OR_LINE_END),
            Notation.escaped(
                    "\"([^\"\\\\\\n]*(?:\\\\.[^\"\\\\\\n]*)*)\"" + COMMENT_OR_LINE_END, "[\\\\]([$\"\\\\])|[$]([$])"),
            Notation.escaped("([^'\"\\s][^\\n]*?)" + COMMENT_OR_LINE_END, "[$]([$])()"));

    /**
     * A way to write a value on one line.
     *
     * @param escape matches an escape sequence; its two groups together are the character that it stands for
     */
    private record Notation(String pattern, Optional<String> escape) {
        static Notation literal(String pattern) {
            return new Notation(pattern, Optional.empty());
        }

        static Notation escaped(String pattern, String escape) {
            return new Notation(pattern, Optional.of(escape));
        }

        String unescape(String written) {
            return escape.map(sequence -> written.replaceAll(sequence, "$1$2")).orElse(written);
        }

        /** Returns the expression that does what {@link #unescape} does to the value of another expression. */
        String unescaping(String expression) {
            return escape.map(sequence ->
                            "replace(" + expression + ", " + HclLiterals.string("/" + sequence + "/") + ", \"$1$2\")")
                    .orElse(expression);
        }
    }

    /**
     * Returns an expression that reads the value from the file again during apply. Returns empty if the value cannot be
     * read from a single line, for example because it interpolates other variables.
     */
    public Optional<Source> source() {
        String assignment = "(?m)^[ \\t]*(?:export[ \\t]+)?"
                + name.replaceAll("[\\p{Punct}&&[^_.-]]", "\\\\$0").replace(".", "[.]") + "[ \\t]*[=:][ \\t]*";
        for (Notation notation : NOTATIONS) {
            String pattern = assignment + notation.pattern();
            Matcher line = Pattern.compile(pattern).matcher(fileContent);
            if (line.find() && notation.unescape(line.group(1)).equals(text)) {
                String written =
                        "regex(" + ValuePrinter.quote(pattern) + ", file(" + HclLiterals.string(path) + "))[0]";
                return Optional.of(new Source("sensitive(" + notation.unescaping(written) + ")", Entries.NONE));
            }
        }
        return Optional.empty();
    }
}
