package io.skep.plans.schema;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The table of what other tools call skep's blocks and fields, from {@code other-tools-words.txt}. It is read only once
 * a topology has an unknown name.
 */
final class OtherToolsWords {
    static final String ANY_BLOCK = "*";

    private static final String TABLE = "other-tools-words.txt";
    private static final Pattern ENTRY = Pattern.compile("([a-z0-9_ ]+)(:| ->) (.+)");
    private static final Map<Word, Answer> ANSWERS = read();

    /** What to tell the user of a word. */
    sealed interface Answer {}

    /** Full sentences. */
    record Sentences(String text) implements Answer {}

    /** The names that skep has for the same thing, the most likely first. */
    record Synonyms(List<String> names) implements Answer {}

    private record Word(String blockPath, String text) {}

    private OtherToolsWords() {}

    static Optional<Answer> find(String blockPath, String name) {
        return Optional.ofNullable(ANSWERS.get(new Word(blockPath, snakeCase(name))));
    }

    /** Spells {@code readOnly} and {@code read-only} as {@code read_only}. */
    static String snakeCase(String name) {
        return name.replaceAll("(?<=[a-z0-9])(?=[A-Z])|-", "_").toLowerCase(Locale.ROOT);
    }

    private static Map<Word, Answer> read() {
        Map<Word, Answer> answers = new HashMap<>();
        String blockPath = ANY_BLOCK;
        for (String line : lines()) {
            Matcher entry = ENTRY.matcher(line);
            if (line.startsWith("[")) {
                blockPath = line.substring(1, line.length() - 1);
            } else if (entry.matches()) {
                Answer answer = entry.group(2).equals(":")
                        ? new Sentences(entry.group(3))
                        : new Synonyms(List.of(entry.group(3).split(" ", -1)));
                for (String word : entry.group(1).split(" ", -1)) {
                    answers.put(new Word(blockPath, word), answer);
                }
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                throw new IllegalStateException(TABLE + " has an invalid line: " + line);
            }
        }
        return answers;
    }

    private static List<String> lines() {
        try (InputStream table = Objects.requireNonNull(OtherToolsWords.class.getResourceAsStream(TABLE), TABLE)) {
            return new String(table.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
