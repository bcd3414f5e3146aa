package io.skep.swarm.compose;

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
record FileVariable(String path, String fileContent, String name, String text) {

    /** Patterns for a literal value: single-quoted, double-quoted and unquoted. */
    private static final List<String> LITERAL_PATTERNS =
            List.of("'([^'\\n]*)'", "\"([^\"\\\\$\\n]*)\"", "([^'\"#$\\s](?:[^\\n$#]*[^\\n$#\\s])?)");

    /**
     * Returns an expression that reads the value from the file again during apply. Returns empty if the value cannot be
     * read from a single line, for example because it interpolates other variables.
     */
    Optional<Source> source() {
        return LITERAL_PATTERNS.stream()
                .map(literal -> "(?m)^[ \\t]*(?:export[ \\t]+)?"
                        + name.replaceAll("[\\p{Punct}&&[^_.-]]", "\\\\$0").replace(".", "[.]") + "[ \\t]*[=:][ \\t]*"
                        + literal + "[ \\t\\r]*$")
                .filter(pattern ->
                        firstMatch(pattern, fileContent).filter(text::equals).isPresent())
                .findFirst()
                .map(pattern -> new Source(
                        "sensitive(regex(" + ValuePrinter.quote(pattern) + ", file(" + HclLiterals.string(path)
                                + "))[0])",
                        Entries.NONE));
    }

    private static Optional<String> firstMatch(String pattern, String fileContent) {
        Matcher matcher = Pattern.compile(pattern).matcher(fileContent);
        return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
    }
}
