package io.skep.provision.engine.daemon;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The environment of a service that a script starts, as a file of its own that is skep's alone and that a POSIX shell reads. */
final class ServiceExports {

    private static final String HEAD = "# Written by skep; changes made here are lost.\n";
    private static final Pattern EXPORT =
            Pattern.compile("(?m)^export ([A-Za-z_][A-Za-z0-9_]*)='((?:[^']|'\\\\'')*)'$");

    private ServiceExports() {}

    /** The file; empty where there are no variables. */
    static String of(SortedMap<String, String> variables) {
        return variables.isEmpty()
                ? ""
                : variables.entrySet().stream()
                        .map(variable -> "export " + variable.getKey() + "='"
                                + variable.getValue().replace("'", "'\\''") + "'\n")
                        .collect(Collectors.joining("", HEAD, ""));
    }

    /** The variables of a file. */
    static Map<String, String> read(String file) {
        TreeMap<String, String> variables = new TreeMap<>();
        EXPORT.matcher(file)
                .results()
                .forEach(
                        export -> variables.put(export.group(1), export.group(2).replace("'\\''", "'")));
        return variables;
    }
}
