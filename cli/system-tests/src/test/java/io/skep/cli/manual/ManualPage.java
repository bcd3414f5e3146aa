package io.skep.cli.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A Markdown page with its code blocks and its hidden steps, in the order of the text. */
public record ManualPage(Path file, String text) {
    /** The language that this class gives to a comment with hidden steps. */
    static final String HIDDEN_STEPS = "hidden";

    private static final Pattern BLOCK =
            Pattern.compile("(?ms)^```(\\w*)([^\\n]*)\\n(.*?)^```$|^<!-- test\\s(.*?)\\s*-->$");

    /**
     * A code block, or a comment with hidden steps.
     *
     * @param options the words after the language, such as {@code file=main.hcl}
     * @param start the offset of the body in the page
     */
    public record PageBlock(String language, List<String> options, String body, int start) {
        /** Returns the value of an option that is written as {@code name=value}. */
        public Optional<String> option(String name) {
            return options.stream()
                    .filter(option -> option.startsWith(name + "="))
                    .map(option -> option.substring(name.length() + 1))
                    .findFirst();
        }

        /** Applies this block, a diff without headers, to a text in which its old lines occur once. */
        public String applyTo(String text) {
            String before = linesExcept('+');
            assertThat(text).as("the lines that the diff changes").containsOnlyOnce(before);
            return text.replace(before, linesExcept('-'));
        }

        /** Returns the old or the new side of a diff. */
        private String linesExcept(char marker) {
            return body.lines()
                    .filter(line -> line.indexOf(marker) != 0)
                    .map(line -> line.isEmpty() ? "\n" : line.substring(1) + "\n")
                    .collect(Collectors.joining());
        }
    }

    /** Reads a page, given its path from the project's root. */
    public static ManualPage read(String name) throws IOException {
        Path file = home().resolve(name);
        return new ManualPage(file, Files.readString(file));
    }

    /** Returns the paths of the README, the changelog and every page of the manual. */
    static List<String> names() throws IOException {
        try (Stream<Path> files = Files.walk(home().resolve("docs"))) {
            Stream<String> pages = files.filter(file -> file.toString().endsWith(".md"))
                    .map(file -> home().relativize(file).toString());
            return Stream.concat(Stream.of("README.md", "CHANGELOG.md"), pages)
                    .sorted()
                    .toList();
        }
    }

    static Path home() {
        return Path.of(System.getProperty("skep.home"));
    }

    public List<PageBlock> blocks() {
        return BLOCK.matcher(text).results().map(ManualPage::toBlock).toList();
    }

    /** Returns the blocks whose fence leaves them to a test, with {@code test=NAME}. */
    public List<PageBlock> blocksOf(Class<?> test) {
        return blocks().stream()
                .filter(block -> block.options().contains("test=" + test.getSimpleName()))
                .toList();
    }

    /** Returns the place of a block for a message, such as {@code docs/tutorial.md:12}. */
    public String placeOf(PageBlock block) {
        return home().relativize(file) + ":"
                + text.substring(0, block.start()).lines().count();
    }

    private static PageBlock toBlock(MatchResult match) {
        if (match.group(4) != null) {
            return new PageBlock(HIDDEN_STEPS, List.of(), match.group(4), match.start(4));
        }
        List<String> options = Stream.of(match.group(2).split(" "))
                .filter(option -> !option.isEmpty())
                .toList();
        return new PageBlock(match.group(1), options, match.group(3), match.start(3));
    }
}
