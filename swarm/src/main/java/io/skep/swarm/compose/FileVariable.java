package io.skep.swarm.compose;

import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Secret;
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
 * @param file the content of the file
 * @param derivedFrom a secret that the value depends on, which makes the value sensitive too
 */
record FileVariable(String path, String file, String name, String text, Optional<Secret> derivedFrom) {

    /** Patterns for a literal value: single-quoted, double-quoted and unquoted. */
    private static final List<String> WAYS =
            List.of("'([^'\\n]*)'", "\"([^\"\\\\$\\n]*)\"", "([^'\"#$\\s](?:[^\\n$#]*[^\\n$#\\s])?)");

    /**
     * Returns an expression that reads the value from the file again during apply. Returns empty if the value cannot be
     * read from a single line, for example because it interpolates other variables.
     */
    Optional<Source> again() {
        return WAYS.stream()
                .map(way -> "(?m)^[ \\t]*(?:export[ \\t]+)?"
                        + name.replaceAll("[\\p{Punct}&&[^_.-]]", "\\\\$0").replace(".", "[.]") + "[ \\t]*[=:][ \\t]*"
                        + way + "[ \\t\\r]*$")
                .filter(pattern -> first(pattern, file).filter(text::equals).isPresent())
                .findFirst()
                .map(pattern -> new Source(
                        "sensitive(regex(" + ValuePrinter.quoted(pattern) + ", file(" + ValuePrinter.quoted(path) + "))[0])",
                        Entries.NONE));
    }

    private static Optional<String> first(String pattern, String file) {
        Matcher found = Pattern.compile(pattern).matcher(file);
        return found.find() ? Optional.of(found.group(1)) : Optional.empty();
    }
}
