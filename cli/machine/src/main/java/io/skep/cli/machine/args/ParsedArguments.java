package io.skep.cli.machine.args;

import io.skep.cli.machine.args.MachineFlag.ValueType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The flags and positional arguments of a command line, which may be mixed in any order. A flag starts with one or two
 * dashes, and its value follows a space or an equals sign. Everything after a lone {@code --} is positional.
 */
public final class ParsedArguments {
    private final Map<MachineFlag, List<String>> flagValues = new HashMap<>();
    private final List<MachineFlag> flags;
    private final Map<String, String> environment;
    private final List<String> positional = new ArrayList<>();

    private ParsedArguments(List<MachineFlag> flags, Map<String, String> environment) {
        this.flags = flags;
        this.environment = environment;
    }

    /** Parses the arguments. If {@code interspersed} is false, flag parsing stops at the first positional argument. */
    public static ParsedArguments parse(
            List<MachineFlag> flags, List<String> args, Map<String, String> environment, boolean interspersed)
            throws MachineUsageException {
        ParsedArguments result = new ParsedArguments(flags, environment);
        result.parseArgs(args, interspersed);
        return result;
    }

    /** Treats every argument as positional, without parsing flags. */
    public static ParsedArguments unparsed(List<String> args, Map<String, String> environment) {
        ParsedArguments result = new ParsedArguments(List.of(), environment);
        result.positional.addAll(args);
        return result;
    }

    private void parseArgs(List<String> args, boolean interspersed) throws MachineUsageException {
        for (int i = 0; i < args.size(); i++) {
            String arg = args.get(i);
            if (arg.equals("--")) {
                positional.addAll(args.subList(i + 1, args.size()));
                return;
            }
            if (!arg.startsWith("-") || arg.equals("-")) {
                if (!interspersed) {
                    positional.addAll(args.subList(i, args.size()));
                    return;
                }
                positional.add(arg);
                continue;
            }
            String nameAndValue = arg.replaceFirst("^--?", "");
            int equalsIndex = nameAndValue.indexOf('=');
            String flagName = equalsIndex < 0 ? nameAndValue : nameAndValue.substring(0, equalsIndex);
            MachineFlag flag = flags.stream()
                    .filter(candidate -> candidate.hasName(flagName))
                    .findFirst()
                    .orElseThrow(() -> new MachineUsageException("flag provided but not defined: -" + flagName));
            String value;
            if (equalsIndex >= 0) {
                value = nameAndValue.substring(equalsIndex + 1);
            } else if (flag.valueType() == ValueType.BOOLEAN) {
                value = "true";
            } else if (i + 1 < args.size()) {
                value = args.get(++i);
            } else {
                throw new MachineUsageException("flag needs an argument: -" + flagName);
            }
            flagValues.computeIfAbsent(flag, _ -> new ArrayList<>()).add(validate(flag, flagName, value));
        }
    }

    private static String validate(MachineFlag flag, String flagName, String value) throws MachineUsageException {
        boolean valid = switch (flag.valueType()) {
            case TEXT, LIST -> true;
            case NUMBER -> value.matches("-?\\d{1,9}");
            case BOOLEAN ->
                List.of("true", "false", "1", "0", "t", "f", "T", "F", "TRUE", "FALSE", "True", "False")
                        .contains(value);
        };
        if (!valid) {
            throw new MachineUsageException("invalid value \"" + value + "\" for flag -" + flagName + ": parse error");
        }
        return value;
    }

    /** Returns the arguments that are not flags. */
    public List<String> positional() {
        return List.copyOf(positional);
    }

    /** Returns the value of each occurrence of a flag on the command line, or an empty list if it does not occur. */
    public List<String> explicitValues(String name) {
        return List.copyOf(flagValues.getOrDefault(flag(name), List.of()));
    }

    /** Returns whether the flag is set on the command line or in the environment. */
    public boolean isSet(String name) {
        return !explicitValues(name).isEmpty()
                || flag(name).fromEnvironment(environment).isPresent();
    }

    /** Returns a flag's value from the command line, else from the environment, else its default. */
    public String text(String name) {
        MachineFlag flag = flag(name);
        List<String> values = flagValues.getOrDefault(flag, List.of());
        return values.isEmpty() ? flag.fromEnvironment(environment).orElse(flag.defaultValue()) : values.getLast();
    }

    /** Returns the value of an integer flag. */
    public int number(String name) {
        try {
            return Integer.parseInt(text(name));
        } catch (NumberFormatException e) {
            // Values on the command line were validated by parse, so this one is from the environment.
            throw MachineError.failed("invalid value \"" + text(name) + "\" in $"
                    + flag(name).envVar() + " for flag -" + name + ": parse error");
        }
    }

    /** Returns the value of a boolean flag. */
    public boolean bool(String name) {
        return text(name).matches("true|1|t|T|TRUE|True");
    }

    /** Returns the values of a repeatable flag, in the order in which they were given. */
    public List<String> list(String name) {
        MachineFlag flag = flag(name);
        List<String> values = flagValues.getOrDefault(flag, List.of());
        return values.isEmpty()
                ? flag.fromEnvironment(environment)
                        .map(joined -> Arrays.stream(joined.split(","))
                                .map(String::strip)
                                .toList())
                        .orElse(List.of())
                : List.copyOf(values);
    }

    private MachineFlag flag(String name) {
        Optional<MachineFlag> found = flags.stream()
                .filter(candidate -> candidate.name().equals(name))
                .findFirst();
        return found.orElseThrow(() -> new IllegalArgumentException("flag is not defined: " + name));
    }
}
