package io.skep.cli.machine.args;

import io.skep.cli.machine.args.MachineFlag.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What was typed behind a command's name: options and words, in whichever order. Options have one dash or two, and their value behind a space or
 * an equals sign; everything behind a lone {@code --} is a word.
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

    /** Reads words; an option before the first word counts only where {@code wholly} is false. */
    public static ParsedArguments of(List<MachineFlag> flags, List<String> typed, Map<String, String> environment, boolean wholly)
            throws MachineUsageException {
        ParsedArguments result = new ParsedArguments(flags, environment);
        result.read(typed, wholly);
        return result;
    }

    /** All words as they are, with no option among them. */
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

    /** The words that are no options. */
    public List<String> words() {
        return List.copyOf(words);
    }

    /** What was typed for an option, each time it was; nothing where it was not. */
    public List<String> given(String name) {
        return List.copyOf(given.getOrDefault(flag(name), List.of()));
    }

    /** Whether an option was typed, or the environment gives it. */
    public boolean says(String name) {
        return !given(name).isEmpty() || flag(name).given(environment).isPresent();
    }

    /** The value of a text, from the words typed, the environment or what is usual. */
    public String text(String name) {
        MachineFlag flag = flag(name);
        List<String> values = given.getOrDefault(flag, List.of());
        return values.isEmpty() ? flag.given(environment).orElse(flag.preset()) : values.getLast();
    }

    /** The value of a number. */
    public int number(String name) {
        return Integer.parseInt(text(name));
    }

    /** Whether a truth was given. */
    public boolean truth(String name) {
        return text(name).matches("true|1|t|T|TRUE|True");
    }

    /** The values of a list, in the order in which they were given. */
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
        return found.orElseThrow(() -> new IllegalArgumentException("there is no option " + name));
    }
}
