package io.skep.swarm.stack;

import io.skep.swarm.stack.Interpolation.Wrong;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Files of variables: {@code .env} and those of {@code env_file}. A line is {@code NAME=text}, with {@code export} before it or not;
 * text in single quotes is taken as it is, else variables are filled in; {@code #} begins a comment. A name alone takes its value
 * from around. Pure.
 */
final class EnvFile {

    private static final Pattern BEGINNING =
            Pattern.compile("[ \\t]*(?:export[ \\t]+)?([^\\s=:]+)[ \\t]*(?:[=:][ \\t]*)?");

    private static final Pattern ESCAPE = Pattern.compile("\\\\([nrt\"\\\\$])");

    /**
     * The content of a file.
     *
     * @param unsetLines the lines that refer to a variable that is not set
     * @param interpretedLines the lines that {@code docker stack deploy}, which takes every line literally, reads differently
     */
    record Parsed(SequencedMap<String, String> variables, Set<Integer> unsetLines, Set<Integer> interpretedLines) {}

    private final String text;
    private final Function<String, Optional<String>> around;
    private final SequencedMap<String, String> found = new LinkedHashMap<>();
    private final Set<Integer> unsetLines = new TreeSet<>();
    private final Set<Integer> interpretedLines = new TreeSet<>();
    private int at;
    private int lineNumber = 1;

    private EnvFile(String text, Function<String, Optional<String>> around) {
        this.text = text.replace("\r\n", "\n");
        this.around = around;
    }

    /** The variables of a file, in its order. Fails with a sentence that names a line and no value. */
    static Parsed read(String text, Function<String, Optional<String>> around) throws Wrong {
        EnvFile file = new EnvFile(text, around);
        while (file.at < file.text.length()) {
            int start = file.at;
            file.line();
            String consumed = file.text.substring(start, Math.min(file.at, file.text.length()));
            file.lineNumber +=
                    (int) consumed.chars().filter(each -> each == '\n').count();
        }
        return new Parsed(file.found, file.unsetLines, file.interpretedLines);
    }

    /** The variables of a file of {@code format: raw}: everything after the equals sign counts as it is. */
    static SequencedMap<String, String> raw(String text, Function<String, Optional<String>> around) {
        SequencedMap<String, String> found = new LinkedHashMap<>();
        text.lines().filter(line -> !line.isBlank() && !line.startsWith("#")).forEach(line -> {
            int equals = line.indexOf('=');
            if (equals >= 0) {
                found.put(line.substring(0, equals), line.substring(equals + 1));
            } else {
                around.apply(line.strip()).ifPresent(value -> found.put(line.strip(), value));
            }
        });
        return found;
    }

    private void line() throws Wrong {
        int end = endOfLine(at);
        String line = text.substring(at, end);
        if (line.isBlank() || line.strip().startsWith("#")) {
            at = end + 1;
            return;
        }
        Matcher beginning = BEGINNING.matcher(text).region(at, end);
        if (!beginning.lookingAt()) {
            throw new Wrong("Line " + lineNumber + " is not NAME=text.");
        }
        String name = beginning.group(1);
        String written = beginning.group();
        at = beginning.end();
        if (written.indexOf('=') < 0 && written.indexOf(':') < 0) {
            if (at < end) {
                throw new Wrong("Line " + lineNumber + " is not NAME=text.");
            }
            around.apply(name).ifPresent(value -> found.put(name, value));
        } else {
            String value = value(end);
            found.put(name, value);
            if (!line.stripLeading().equals(name + "=" + value)) {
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
        int comment = plain.startsWith("#") && Character.isWhitespace(text.charAt(at - 1)) ? 0 : plain.indexOf(" #");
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
        Function<String, Optional<String>> all =
                name -> around.apply(name).or(() -> Optional.ofNullable(found.get(name)));
        return new Interpolation(all, _ -> unsetLines.add(lineNumber)).lenient(plain);
    }

    private static String unescaped(String inner) {
        return ESCAPE.matcher(inner)
                .replaceAll(escape -> Matcher.quoteReplacement(
                        switch (escape.group(1)) {
                            case "n" -> "\n";
                            case "r" -> "\r";
                            case "t" -> "\t";
                            case "$" -> "$$";
                            default -> escape.group(1);
                        }));
    }

    private int endOfLine(int from) {
        int end = text.indexOf('\n', from);
        return end < 0 ? text.length() : end;
    }
}
