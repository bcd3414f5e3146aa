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
    private static final Pattern ARGUMENT = Pattern.compile("(?:[^\\s\"']|\"[^\"]*\"|'[^']*')+");

    private static final Pattern QUOTED = Pattern.compile("\"([^\"]*)\"|'([^']*)'");

    private EnvironmentArguments() {}

    /**
     * Returns the command-line arguments with the environment's arguments inserted. Only the inserted arguments are
     * normalized here, by {@link ArgumentNormalizer}.
     */
    static List<String> addTo(List<String> arguments, Map<String, String> environment) {
        int commandIndex = CommandLines.indexOfCommand(arguments);
        if (commandIndex < 0) {
            return arguments;
        }
        List<String> extraArgs = parse(environment, VARIABLE);
        extraArgs.addAll(
                parse(environment, VARIABLE + "_" + arguments.get(commandIndex).replace('-', '_')));
        if (extraArgs.isEmpty()) {
            return arguments;
        }
        List<String> merged = new ArrayList<>(arguments);
        merged.addAll(commandIndex + 1, ArgumentNormalizer.normalize(extraArgs));
        return List.copyOf(merged);
    }

    private static List<String> parse(Map<String, String> environment, String variable) {
        List<String> args = new ArrayList<>();
        ARGUMENT.matcher(environment.getOrDefault(variable, ""))
                .results()
                .map(match -> QUOTED.matcher(match.group()).replaceAll(part -> {
                    String inner = part.group(1) == null ? part.group(2) : part.group(1);
                    return java.util.regex.Matcher.quoteReplacement(inner);
                }))
                .forEach(args::add);
        return args;
    }
}
