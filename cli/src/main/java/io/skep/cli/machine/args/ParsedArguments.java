package io.skep.cli.machine.args;

import io.skep.cli.machine.args.MachineFlag.Kind;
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
    private final Map<MachineFlag, List<String>> given = new HashMap<>();
    private final List<MachineFlag> flags;
    private final Map<String, String> environment;
    private final List<String> words = new ArrayList<>();

    private ParsedArguments(List<MachineFlag> flags, Map<String, String> environment) {
        this.flags = flags;
        this.environment = environment;
    }

    /** Parses the arguments. If {@code interspersed} is false, flag parsing stops at the first positional argument. */
    public static ParsedArguments of(List<MachineFlag> flags, List<String> typed, Map<String, String> environment, boolean wholly)
            throws MachineUsageException {
        ParsedArguments result = new ParsedArguments(flags, environment);
        result.read(typed, wholly);
        return result;
    }

    /** Treats every argument as positional, without parsing flags. */
    public static ParsedArguments plain(List<String> typed, Map<String, String> environment) {
        ParsedArguments result = new ParsedArguments(List.of(), environment);
        result.words.addAll(typed);
        return result;
    }

    private void read(List<String> typed, boolean wholly) throws MachineUsageException {
        for (int i = 0; i < typed.size(); i++) {
            String word = typed.get(i);
            if (word.equals("--")) {
                words.addAll(typed.subList(i + 1, typed.size()));
                return;
            }
            if (!word.startsWith("-") || word.equals("-")) {
                if (!wholly) {
                    words.addAll(typed.subList(i, typed.size()));
                    return;
                }
                words.add(word);
                continue;
            }
            String name = word.replaceFirst("^--?", "");
            int equals = name.indexOf('=');
            String called = equals < 0 ? name : name.substring(0, equals);
            MachineFlag flag = flags.stream()
                    .filter(each -> each.called(called))
                    .findFirst()
                    .orElseThrow(() -> new MachineUsageException("flag provided but not defined: -" + called));
            String value;
            if (equals >= 0) {
                value = name.substring(equals + 1);
            } else if (flag.kind() == Kind.TRUTH) {
                value = "true";
            } else if (i + 1 < typed.size()) {
                value = typed.get(++i);
            } else {
                throw new MachineUsageException("flag needs an argument: -" + called);
            }
            given.computeIfAbsent(flag, _ -> new ArrayList<>()).add(checked(flag, called, value));
        }
    }

    private static String checked(MachineFlag flag, String called, String value) throws MachineUsageException {
        boolean right = switch (flag.kind()) {
            case TEXT, LIST -> true;
            case NUMBER -> value.matches("-?\\d{1,9}");
            case TRUTH ->
                List.of("true", "false", "1", "0", "t", "f", "T", "F", "TRUE", "FALSE", "True", "False")
                        .contains(value);
        };
        if (!right) {
            throw new MachineUsageException("invalid value \"" + value + "\" for flag -" + called + ": parse error");
        }
        return value;
    }

    /** Returns the arguments that are not flags. */
    public List<String> words() {
        return List.copyOf(words);
    }

    /** Returns the value of each occurrence of a flag on the command line, or an empty list if it does not occur. */
    public List<String> given(String name) {
        return List.copyOf(given.getOrDefault(flag(name), List.of()));
    }

    /** Returns whether the flag is set on the command line or in the environment. */
    public boolean says(String name) {
        return !given(name).isEmpty() || flag(name).given(environment).isPresent();
    }

    /** Returns a flag's value from the command line, else from the environment, else its default. */
    public String text(String name) {
        MachineFlag flag = flag(name);
        List<String> values = given.getOrDefault(flag, List.of());
        return values.isEmpty() ? flag.given(environment).orElse(flag.preset()) : values.getLast();
    }

    /** Returns the value of an integer flag. */
    public int number(String name) {
        return Integer.parseInt(text(name));
    }

    /** Returns the value of a boolean flag. */
    public boolean truth(String name) {
        return text(name).matches("true|1|t|T|TRUE|True");
    }

    /** Returns the values of a repeatable flag, in the order in which they were given. */
    public List<String> list(String name) {
        MachineFlag flag = flag(name);
        List<String> values = given.getOrDefault(flag, List.of());
        return values.isEmpty()
                ? flag.given(environment)
                        .map(all ->
                                Arrays.stream(all.split(",")).map(String::strip).toList())
                        .orElse(List.of())
                : List.copyOf(values);
    }

    private MachineFlag flag(String name) {
        Optional<MachineFlag> found =
                flags.stream().filter(each -> each.name().equals(name)).findFirst();
        return found.orElseThrow(() -> new IllegalArgumentException("flag is not defined: " + name));
    }
}
