package io.skep.provision.engine.daemon;

import io.skep.plans.remote.Command;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Renders and parses the POSIX shell file that holds the environment of a service started by an init script. skep owns
 * the whole file.
 */
final class ServiceExports {

    private static final String HEADER = "# Written by skep; changes made here are lost.\n";
    private static final Pattern EXPORT =
            Pattern.compile("(?m)^export ([A-Za-z_][A-Za-z0-9_]*)='((?:[^']|'\\\\'')*)'$");

    private ServiceExports() {}

    /** Returns the file's content, or an empty string if there are no variables. */
    static String render(SortedMap<String, String> variables) {
        return variables.isEmpty()
                ? ""
                : variables.entrySet().stream()
                        .map(variable ->
                                "export " + variable.getKey() + "=" + Command.singleQuote(variable.getValue()) + "\n")
                        .collect(Collectors.joining("", HEADER, ""));
    }

    /** Returns the variables that a file exports. */
    static Map<String, String> parse(String file) {
        TreeMap<String, String> variables = new TreeMap<>();
        EXPORT.matcher(file)
                .results()
                .forEach(
                        export -> variables.put(export.group(1), export.group(2).replace("'\\''", "'")));
        return variables;
    }
}
