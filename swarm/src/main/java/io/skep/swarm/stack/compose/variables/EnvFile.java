package io.skep.swarm.stack.compose.variables;

import io.skep.plans.hcl.diagnostic.PastedText;
import io.skep.swarm.stack.compose.variables.Interpolation.InterpolationException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses env files: {@code .env} and the files listed in {@code env_file}. Performs no I/O.
 *
 * <p>A line has the form {@code NAME=value}, optionally preceded by {@code export}. Values in single quotes are
 * literal except for an escaped quote, and all others are interpolated. {@code #} starts a comment. A name without a value inherits its value from
 * the environment.
 */
public final class EnvFile {

    private static final String SPACE = "[ \\t\\x0B\\f\\x85\\xA0]";
    private static final Pattern ASSIGNMENT_PREFIX =
            Pattern.compile("_*(?:export_+)?([^\\s=:]+)_*(?:[=:]_*)?".replace("_", SPACE));

    /** What Compose accepts after a closing quote: nothing, a comment, or the next variable. */
    private static final Pattern AFTER_QUOTE =
            Pattern.compile("(?sU)\\s*(?:#.*|(?:export\\s+)?[\\w.\\[\\]-]+\\s*(?:[=:].*)?)?");

    private static final Pattern ESCAPE = Pattern.compile("\\\\([abfnrtv\"\\\\$]|0[0-3][0-7]{2})");

    /**
     * The result of parsing an env file.
     *
     * @param assignments what each variable's value interpolates
     * @param unsetLines the lines that refer to a variable that is not set
     * @param cutLines those of them whose dollar sign seems to be meant literally, as in {@code tiger$lily9}
     * @param interpretedLines the lines that {@code docker stack deploy}, which takes every line literally, reads
     *     differently
     * @param inheritedNames the variables whose last definition is a name without a value
     * @param literalLines the lines with text after a closing quote, whose values are taken literally
     * @param fenceLines the lines with a Markdown code fence
     * @param oddNameLines the lines whose name has a character that looks like a space
     */
    public record Parsed(
            SequencedMap<String, String> variables,
            Map<String, Assignment> assignments,
            Set<Integer> unsetLines,
            Set<Integer> cutLines,
            Set<Integer> interpretedLines,
            Set<String> inheritedNames,
            Set<Integer> literalLines,
            Set<Integer> fenceLines,
            Set<Integer> oddNameLines) {

        /** Returns whether the line that sets a variable interpolates one of these variables of the stack. */
        public boolean interpolatesAny(String variable, Set<String> names) {
            Assignment line = assignments.get(variable);
            return line != null && line.environment().stream().anyMatch(names::contains);
        }
    }

    /** A line that sets a variable, with the variables that it interpolates. Two are equal only if they are the same. */
    public static final class Assignment {
        private String name = "";
        private final Set<String> environment = new TreeSet<>();
        private final Set<String> earlier = new TreeSet<>();
        private final List<Assignment> interpolated = new ArrayList<>();

        String name() {
            return name;
        }

        /** Returns the variables that it takes from the stack. */
        Set<String> environment() {
            return environment;
        }

        /** Returns the variables that it takes from the preceding env files. */
        Set<String> earlier() {
            return earlier;
        }

        /** Returns the assignments of its own file that it uses. */
        List<Assignment> interpolated() {
            return interpolated;
        }
    }

    private static final int MAX_VARIABLES = 100_000;

    private final String text;
    private final Function<String, Optional<String>> environment;
    private final SequencedMap<String, String> variables = new LinkedHashMap<>();
    private final Set<Integer> unsetLines = new TreeSet<>();
    private final Set<Integer> cutLines = new TreeSet<>();
    private final Set<Integer> interpretedLines = new TreeSet<>();
    private final Set<String> inheritedNames = new TreeSet<>();
    private final Set<Integer> literalLines = new TreeSet<>();
    private final Set<Integer> fenceLines = new TreeSet<>();
    private final Set<Integer> oddNameLines = new TreeSet<>();
    private final Function<String, Optional<String>> earlierVariables;

    private final UnknownMarks unknowns;
    private final Set<String> fileSecrets;
    private final Map<String, Assignment> assignments = new HashMap<>();
    private Assignment current = new Assignment();
    private boolean skipsInvalidValues;
    private long expandedLength;
    private int position;
    private int lineNumber = 1;

    private EnvFile(
            String text,
            Function<String, Optional<String>> environment,
            Function<String, Optional<String>> earlierVariables,
            UnknownMarks unknowns,
            Set<String> fileSecrets) {

        this.text = text.replace("\r\n", "\n");
        this.environment = environment;
        this.earlierVariables = earlierVariables;
        this.unknowns = unknowns;
        this.fileSecrets = fileSecrets;
    }

    /**
     * Parses an env file and returns its variables in file order. Error messages contain a line number but never a
     * value.
     *
     * @param earlierVariables looks up the variables of the preceding env files, which values may refer to
     * @param fileSecrets the names that {@code environment} has only in order to hide what an env file sets
     */
    public static Parsed read(
            String text,
            Function<String, Optional<String>> environment,
            Function<String, Optional<String>> earlierVariables,
            UnknownMarks unknowns,
            Set<String> fileSecrets)
            throws InterpolationException {
        return new EnvFile(text, environment, earlierVariables, unknowns, fileSecrets).parse(false);
    }

    /** Parses an env file with {@code format: raw}, in which everything after the equals sign is literal. */
    public static Parsed readRaw(String text, Function<String, Optional<String>> environment, UnknownMarks unknowns)
            throws InterpolationException {
        return new EnvFile(text, environment, _ -> Optional.empty(), unknowns, Set.of()).parse(true);
    }

    /** Parses a file again with only the variables that some of its lines need. A line that needs another may get a wrong value. */
    static Map<String, String> readAgain(
            String text,
            boolean raw,
            Function<String, Optional<String>> environment,
            Function<String, Optional<String>> earlierVariables)
            throws InterpolationException {
        UnknownMarks none = new UnknownMarks(new SensitiveMarks(false));
        EnvFile file = new EnvFile(text, environment, earlierVariables, none, Set.of());
        file.skipsInvalidValues = true;
        return file.parse(raw).variables();
    }

    private Parsed parse(boolean raw) throws InterpolationException {
        while (position < text.length()) {
            int start = position;
            current = new Assignment();
            int end = endOfLine(position);
            String line = text.substring(position, end).stripLeading();
            if (line.startsWith("\uFEFF") || line.indexOf('\0') >= 0) {
                throw new InterpolationException("Line " + lineNumber
                        + " has a byte order mark or a NUL character, as if text in another encoding had been appended."
                        + " Save the file as UTF-8.");
            }
            if (PastedText.isFence(line)) {
                fenceLines.add(lineNumber);
            }
            if (line.isEmpty() || line.startsWith("#")) {
                position = end + 1;
            } else if (raw) {
                parseRawLine(line);
                position = end + 1;
            } else {
                parseLine(line, end);
            }
            if (variables.size() > MAX_VARIABLES) {
                throw new InterpolationException(
                        "An env file can contain at most 100,000 variables. Remove the ones that are not needed.");
            }
            for (int index = start; index < Math.min(position, text.length()); index++) {
                lineNumber += text.charAt(index) == '\n' ? 1 : 0;
            }
        }
        return new Parsed(
                variables,
                assignments,
                unsetLines,
                cutLines,
                interpretedLines,
                inheritedNames,
                literalLines,
                fenceLines,
                oddNameLines);
    }

    private InterpolationException malformed(String line) {
        Matcher space = PastedText.ODD_SPACE.matcher(line);
        String problem;
        if (PastedText.isFence(line)) {
            problem = "is a Markdown code fence. Remove it.";
        } else if (space.find()) {
            problem = "does not have the form NAME=value. Replace " + PastedText.describe(line.charAt(space.start()))
                    + " in it with a regular space.";
        } else {
            problem = "does not have the form NAME=value. Correct it, or comment it out with #.";
        }
        return new InterpolationException("Line " + lineNumber + " " + problem);
    }

    private void parseRawLine(String line) throws InterpolationException {
        int equals = line.indexOf('=');
        if (equals == 0) {
            throw malformed(line);
        }
        if (equals < 0) {
            inherit(line.strip());
        } else {
            set(line.substring(0, equals), line.substring(equals + 1));
        }
    }

    /** Hiding a variable must not make it known before the line that sets it. */
    private Optional<String> fromEnvironment(String name) {
        boolean isSetLater = fileSecrets.contains(name)
                && !variables.containsKey(name)
                && earlierVariables.apply(name).isEmpty();
        Optional<String> value = isSetLater ? Optional.empty() : environment.apply(name);
        value.ifPresent(_ -> current.environment.add(name));
        return value;
    }

    private Optional<String> fromFiles(String name) {
        Assignment line = assignments.get(name);
        if (line != null) {
            current.interpolated.add(line);
            return Optional.ofNullable(variables.get(name));
        }
        current.earlier.add(name);
        return earlierVariables.apply(name);
    }

    private void assign(String name, String value) {
        current.name = name;
        assignments.put(name, current);
        variables.put(name, value);
    }

    private void inherit(String name) {
        fromEnvironment(name).ifPresent(value -> {
            assign(name, value);
            inheritedNames.add(name);
        });
    }

    private void set(String name, String value) {
        if (PastedText.ODD_SPACE.matcher(name).find()) {
            oddNameLines.add(lineNumber);
        }
        assign(name, value);
        inheritedNames.remove(name);
    }

    private void parseLine(String line, int end) throws InterpolationException {
        Matcher prefix = ASSIGNMENT_PREFIX.matcher(text).region(position, end);
        if (!prefix.lookingAt()) {
            throw malformed(line);
        }
        String name = prefix.group(1);
        String prefixText = prefix.group();
        position = prefix.end();
        if (prefixText.indexOf('=') < 0 && prefixText.indexOf(':') < 0) {
            if (position < end) {
                throw malformed(line);
            }
            inherit(name);
            position = end + 1;
        } else {
            String value = parseValue(end);
            set(name, value);
            if (!line.equals(name + "=" + value)) {
                interpretedLines.add(lineNumber);
            }
        }
    }

    /** Parses a value and moves past it. */
    private String parseValue(int end) throws InterpolationException {
        char first = position < end ? text.charAt(position) : '\n';
        if (first == '\'' || first == '"') {
            int close = findClosingQuote(first);
            String inner = text.substring(position + 1, close);
            if (!AFTER_QUOTE.matcher(text).region(close + 1, endOfLine(close)).matches()) {
                if (close > end) {
                    throw new InterpolationException(
                            "The quoted value that starts on line " + lineNumber + " is followed by more text."
                                    + " Add the missing closing quote, or move the text inside the quotes.");
                }
                literalLines.add(lineNumber);
                return restOfLine(end);
            }
            position = close + 1;
            return first == '\'' ? inner.replace("\\'", "'") : interpolate(unescape(inner));
        }
        String plain = restOfLine(end);
        int comment = plain.indexOf(" #");
        return interpolate((comment < 0 ? plain : plain.substring(0, comment)).strip());
    }

    private String restOfLine(int end) {
        String rest = text.substring(position, end);
        position = end + 1;
        return rest;
    }

    private int findClosingQuote(char quote) throws InterpolationException {
        for (int index = position + 1; index < text.length(); index++) {
            if (text.charAt(index) == '\\') {
                index++;
            } else if (text.charAt(index) == quote) {
                return index;
            }
        }
        throw new InterpolationException("A quote on line " + lineNumber + " is not closed. Add the closing quote.");
    }

    private String interpolate(String plain) throws InterpolationException {
        Function<String, Optional<String>> lookup =
                name -> fromEnvironment(name).or(() -> fromFiles(name));
        String value;
        try {
            value = new Interpolation(lookup, name -> noteUnset(name, plain), unknowns).interpolate(plain);
        } catch (InterpolationException e) {
            if (skipsInvalidValues) {
                return "";
            }
            throw new InterpolationException("Line " + lineNumber + ": " + e.detail());
        }
        expandedLength += value.length();
        if (expandedLength > Interpolation.MAX_TOTAL) {
            throw Interpolation.totalLimitExceeded();
        }
        return value;
    }

    private void noteUnset(String name, String plain) {
        unsetLines.add(lineNumber);
        if (MissingVariable.isRestOfValue(name, plain)) {
            cutLines.add(lineNumber);
        }
    }

    private static String unescape(String inner) {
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
