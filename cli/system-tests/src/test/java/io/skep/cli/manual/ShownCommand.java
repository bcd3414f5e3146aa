package io.skep.cli.manual;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A command of a {@code console} block, and the output that the page shows for it. A line of three dots stands for any
 * number of lines, and three dots inside a line stand for any text on that line.
 */
public record ShownCommand(String command, List<String> shownLines) {
    private static final String PROMPT = "$ ";
    private static final String OMISSION = "...";

    /** Splits the body of a block at its prompts. */
    public static List<ShownCommand> parse(String body) {
        List<ShownCommand> commands = new ArrayList<>();
        for (String part : body.split("(?m)^(?=\\$ )", -1)) {
            if (!part.startsWith(PROMPT)) {
                throw new AssertionError("A console block must start with \"$ \":\n" + body);
            }
            List<String> lines = linesOf(part);
            commands.add(new ShownCommand(lines.getFirst().substring(PROMPT.length()), lines.subList(1, lines.size())));
        }
        return commands;
    }

    /** Returns whether the page shows this output, or a part of it with the omissions marked. */
    public boolean shows(String output) {
        return matches(shownLines, linesOf(output));
    }

    /** Returns a copy that shows the whole of an output. */
    public ShownCommand showing(String output) {
        return new ShownCommand(command, linesOf(output));
    }

    /** Returns the lines of the block that this command takes up. */
    public String toText() {
        return Stream.concat(Stream.of(PROMPT + command), shownLines.stream())
                .collect(Collectors.joining("\n", "", "\n"));
    }

    private static boolean matches(List<String> shown, List<String> actual) {
        if (shown.isEmpty()) {
            return actual.isEmpty();
        }
        List<String> laterShown = shown.subList(1, shown.size());
        if (!shown.getFirst().strip().equals(OMISSION)) {
            return !actual.isEmpty()
                    && matchesLine(shown.getFirst(), actual.getFirst())
                    && matches(laterShown, actual.subList(1, actual.size()));
        }
        for (int omitted = 0; omitted <= actual.size(); omitted++) {
            if (matches(laterShown, actual.subList(omitted, actual.size()))) {
                return true;
            }
        }
        return false;
    }

    private static boolean matchesLine(String shown, String actual) {
        String pattern = Stream.of(shown.split(Pattern.quote(OMISSION), -1))
                .map(Pattern::quote)
                .collect(Collectors.joining(".*"));
        return actual.matches(pattern);
    }

    /** Blank lines around an output, and spaces after a line, are invisible on a page. */
    private static List<String> linesOf(String text) {
        return text.stripTrailing()
                .lines()
                .map(String::stripTrailing)
                .dropWhile(String::isEmpty)
                .toList();
    }
}
