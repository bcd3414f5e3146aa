package io.skep.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Adds arguments from the environment, as Terraform does: {@code SKEP_CLI_ARGS} applies to every command, and {@code
 * SKEP_CLI_ARGS_plan} to one. They are inserted directly after the command name, so arguments on the command line take
 * precedence.
 */
final class EnvironmentArguments {
    private static final String VARIABLE = "SKEP_CLI_ARGS";

    /** Matches one argument, parts of which may be quoted: {@code -var='name=two words'}. */
    private static final Pattern WORD = Pattern.compile("(?:[^\\s\"']|\"[^\"]*\"|'[^']*')+");

    private static final Pattern QUOTED = Pattern.compile("\"([^\"]*)\"|'([^']*)'");

    private EnvironmentArguments() {}

    /**
     * Returns the arguments with those from the environment inserted. The inserted ones are normalized by {@link
     * ArgumentNormalizer}.
     */
    static List<String> with(List<String> arguments, Map<String, String> environment) {
        int place = CommandLines.placeOfCommand(arguments);
        if (place < 0) {
            return arguments;
        }
        List<String> words = words(environment, VARIABLE);
        words.addAll(words(environment, VARIABLE + "_" + arguments.get(place).replace('-', '_')));
        if (words.isEmpty()) {
            return arguments;
        }
        List<String> all = new ArrayList<>(arguments);
        all.addAll(place + 1, ArgumentNormalizer.normalise(words));
        return List.copyOf(all);
    }

    private static List<String> words(Map<String, String> environment, String variable) {
        List<String> words = new ArrayList<>();
        WORD.matcher(environment.getOrDefault(variable, ""))
                .results()
                .map(found -> QUOTED.matcher(found.group()).replaceAll(part -> {
                    String inner = part.group(1) == null ? part.group(2) : part.group(1);
                    return java.util.regex.Matcher.quoteReplacement(inner);
                }))
                .forEach(words::add);
        return words;
    }
}
