package io.skep.plans.remote;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Loads the shell scripts that skep sends to hosts, and reads their answers: lines of the form {@code =NAME VALUE}. */
public final class Scripts {

    private static final Pattern ANSWER = Pattern.compile("(?s)=([a-z_]+) (.*)");

    private Scripts() {}

    /** Returns a script from a class's package, without indentation and comment lines, so a new comment changes no host. */
    public static String load(Class<?> owner, String name) {
        return loadVerbatim(owner, name).replaceAll("(?m)^ *(#.*\n)?", "");
    }

    /** Returns a text file from a class's package as it is. */
    public static String loadVerbatim(Class<?> owner, String name) {
        try (InputStream in = Objects.requireNonNull(owner.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + name, e);
        }
    }

    public static boolean isAnswer(String line) {
        return ANSWER.matcher(line).matches();
    }

    /** Returns the values of each name, in order. Other lines are ignored. */
    public static Map<String, List<String>> answers(Stream<String> lines) {
        return lines.map(ANSWER::matcher)
                .filter(Matcher::matches)
                .collect(Collectors.groupingBy(
                        answer -> answer.group(1), Collectors.mapping(answer -> answer.group(2), Collectors.toList())));
    }
}
