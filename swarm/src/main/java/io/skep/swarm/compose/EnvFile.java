package io.skep.swarm.compose;

import io.skep.plans.text.value.Value.Secret;
import io.skep.swarm.compose.Interpolation.Wrong;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses env files: {@code .env} and the files listed in {@code env_file}. Performs no I/O.
 *
 * <p>A line has the form {@code NAME=value}, optionally preceded by {@code export}. Values in single quotes are
 * literal, and all others are interpolated. {@code #} starts a comment. A name without a value inherits its value from
 * the environment.
 */
public final class EnvFile {

    private static final Pattern BEGINNING =
            Pattern.compile("[ \\t]*(?:export[ \\t]+)?([^\\s=:]+)[ \\t]*(?:[=:][ \\t]*)?");

    private static final Pattern ESCAPE = Pattern.compile("\\\\([abfnrtv\"\\\\$]|0[0-3][0-7]{2})");

    /**
     * The result of parsing an env file.
     *
     * @param unsetLines the lines that refer to a variable that is not set
     * @param interpretedLines the lines that {@code docker stack deploy}, which takes every line literally, reads
     *     differently
     * @param inherited the variables whose last definition is a name without a value
     * @param expanded the names that values refer to
     * @param derived the variables whose values depend on a sensitive variable, each with a secret that it depends on
     */
    public record Parsed(
            SequencedMap<String, String> variables,
            Set<Integer> unsetLines,
            Set<Integer> interpretedLines,
            Set<String> inherited,
            Set<String> expanded,
            Map<String, Secret> derived) {}

    private static final int MAX_VARIABLES = 100_000;

    private final String text;
    private final Function<String, Optional<String>> around;
    private final SequencedMap<String, String> found = new LinkedHashMap<>();
    private final Set<Integer> unsetLines = new TreeSet<>();
    private final Set<Integer> interpretedLines = new TreeSet<>();
    private final Set<String> inherited = new TreeSet<>();
    private final Set<String> expanded = new TreeSet<>();
    private final Function<String, Optional<String>> earlier;
    private final Function<String, Optional<Secret>> secrets;
    private final Map<String, Secret> derived = new TreeMap<>();

    /** A secret that the value being parsed refers to. */
    private Optional<Secret> referenced = Optional.empty();

    private long length;
    private int at;
    private int lineNumber = 1;

    private EnvFile(
            String text,
            Function<String, Optional<String>> around,
            Function<String, Optional<String>> earlier,
            Function<String, Optional<Secret>> secrets) {
        this.secrets = secrets;
        this.text = text.replace("\r\n", "\n");
        this.around = around;
        this.earlier = earlier;
    }

    /**
     * Parses an env file and returns its variables in file order. Error messages contain a line number but never a
     * value.
     *
     * @param earlier looks up the variables of the preceding env files, which values may refer to
     * @param secrets looks up the variables in {@code environment} that are sensitive
     */
    static Parsed read(
            String text,
            Function<String, Optional<String>> around,
            Function<String, Optional<String>> earlier,
            Function<String, Optional<Secret>> secrets)
            throws Wrong {
        return new EnvFile(text, around, earlier, secrets).parse(false);
    }

    /** Parses an env file with {@code format: raw}, in which everything after the equals sign is literal. */
    static Parsed raw(String text, Function<String, Optional<String>> around) throws Wrong {
        return new EnvFile(text, around, _ -> Optional.empty(), _ -> Optional.empty()).parse(true);
    }

    private Parsed parse(boolean raw) throws Wrong {
        while (at < text.length()) {
            int start = at;
            int end = endOfLine(at);
            String line = text.substring(at, end).stripLeading();
            if (line.isEmpty() || line.startsWith("#")) {
                at = end + 1;
            } else if (raw) {
                rawLine(line);
                at = end + 1;
            } else {
                line(line, end);
            }
            if (found.size() > MAX_VARIABLES) {
                throw new Wrong("An env file can contain at most 100,000 variables.");
            }
            for (int index = start; index < Math.min(at, text.length()); index++) {
                lineNumber += text.charAt(index) == '\n' ? 1 : 0;
            }
        }
        return new Parsed(found, unsetLines, interpretedLines, inherited, expanded, derived);
    }

    private void rawLine(String line) throws Wrong {
        int equals = line.indexOf('=');
        if (equals == 0) {
            throw new Wrong("Line " + lineNumber + " does not have the form NAME=value.");
        }
        if (equals < 0) {
            inherit(line.strip());
        } else {
            set(line.substring(0, equals), line.substring(equals + 1));
        }
    }

    private void inherit(String name) {
        around.apply(name).ifPresent(value -> {
            found.put(name, value);
            inherited.add(name);
            derived.remove(name);
        });
    }

    private void set(String name, String value) {
        found.put(name, value);
        inherited.remove(name);
        referenced.ifPresentOrElse(secret -> derived.put(name, secret), () -> derived.remove(name));
        referenced = Optional.empty();
    }

    private void line(String line, int end) throws Wrong {
        Matcher beginning = BEGINNING.matcher(text).region(at, end);
        if (!beginning.lookingAt()) {
            throw new Wrong("Line " + lineNumber + " does not have the form NAME=value.");
        }
        String name = beginning.group(1);
        String written = beginning.group();
        at = beginning.end();
        if (written.indexOf('=') < 0 && written.indexOf(':') < 0) {
            if (at < end) {
                throw new Wrong("Line " + lineNumber + " does not have the form NAME=value.");
            }
            inherit(name);
        } else {
            String value = value(end);
            set(name, value);
            if (!line.equals(name + "=" + value)) {
                interpretedLines.add(lineNumber);
            }
        }
        at = endOfLine(at) + 1;
    }

    private String value(int end) throws Wrong {
        char first = at < end ? text.charAt(at) : '\n';
        if (first == '\'' || first == '"') {
            int close = closing(first);
            String inner = text.substring(at + 1, close);
            String rest = text.substring(close + 1, endOfLine(close)).strip();
            if (!rest.isEmpty() && !rest.startsWith("#")) {
                if (close > end) {
                    throw new Wrong(
                            "The quoted value that starts on line " + lineNumber + " is followed by more text.");
                }
                return text.substring(at, end);
            }
            at = close + 1;
            return first == '\'' ? inner : filled(unescaped(inner));
        }
        String plain = text.substring(at, end);
        int comment = plain.indexOf(" #");
        return filled((comment < 0 ? plain : plain.substring(0, comment)).strip());
    }

    private int closing(char quote) throws Wrong {
        for (int index = at + 1; index < text.length(); index++) {
            if (text.charAt(index) == '\\' && quote == '"') {
                index++;
            } else if (text.charAt(index) == quote) {
                return index;
            }
        }
        throw new Wrong("A quote on line " + lineNumber + " is not closed.");
    }

    private String filled(String plain) throws Wrong {
        Function<String, Optional<String>> all = name -> {
            expanded.add(name);
            referenced = secret(name).or(() -> referenced);
            return around.apply(name)
                    .or(() -> Optional.ofNullable(found.get(name)))
                    .or(() -> earlier.apply(name));
        };
        String value;
        try {
            value = new Interpolation(all, _ -> unsetLines.add(lineNumber)).lenient(plain);
        } catch (Wrong wrong) {
            // The message of ${NAME:?message} is expanded too.
            throw new Wrong(
                    "Line " + lineNumber + ": "
                            + (referenced.isEmpty()
                                    ? wrong.words()
                                    : "The value cannot be expanded. The reason is not shown, because the line refers to a sensitive variable."));
        }
        length += value.length();
        if (length > Interpolation.MAX_TOTAL) {
            throw Interpolation.tooMuch();
        }
        return value;
    }

    private Optional<Secret> secret(String name) {
        return around.apply(name).isPresent() ? secrets.apply(name) : Optional.ofNullable(derived.get(name));
    }

    private static String unescaped(String inner) {
        return ESCAPE.matcher(inner)
                .replaceAll(escape -> Matcher.quoteReplacement(
                        switch (escape.group(1)) {
                            case "a" -> "\007";
                            case "b" -> "\b";
                            case "f" -> "\f";
                            case "v" -> "\013";
                            case "n" -> "\n";
                            case "r" -> "\r";
                            case "t" -> "\t";
                            case "$" -> "$$";
                            case "\"", "\\" -> escape.group(1);
                            default -> Character.toString(Integer.parseInt(escape.group(1), 8));
                        }));
    }

    private int endOfLine(int from) {
        int end = text.indexOf('\n', from);
        return end < 0 ? text.length() : end;
    }
}
