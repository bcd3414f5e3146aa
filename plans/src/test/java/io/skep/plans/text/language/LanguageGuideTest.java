package io.skep.plans.text.language;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.hcl.eval.Evaluator;
import io.skep.plans.text.eval.function.Functions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the language guide matches the implementation. */
class LanguageGuideTest {

    private static final Pattern FUNCTION = Pattern.compile("^\\| `([a-z0-9]+)\\(", Pattern.MULTILINE);

    @Test
    void the_guide_lists_exactly_the_available_functions() throws IOException {
        String functions = Stream.of(readGuide().split("\n## "))
                .filter(section -> section.startsWith("Functions"))
                .findFirst()
                .orElseThrow();

        assertThat(FUNCTION.matcher(functions)
                        .results()
                        .map(match -> match.group(1))
                        .toList())
                .doesNotHaveDuplicates()
                .containsExactlyInAnyOrderElementsOf(
                        new TreeSet<>(new Evaluator(Functions.in(Corpus.dataDirectory())).functionNames()));
    }

    @Test
    void the_guide_lists_every_difference_in_the_corpus() throws IOException {
        String guide = readGuide();

        assertThat(Stream.concat(
                                Corpus.loadDifferences("differences.txt").stream(),
                                Corpus.loadDifferences("files-differences.txt").stream())
                        .map(entry -> entry.reason().replace("||", "&#124;&#124;"))
                        .collect(Collectors.toSet()))
                .hasSizeGreaterThan(15)
                .allMatch(guide::contains);
    }

    private static String readGuide() throws IOException {
        Path workingDirectory = Path.of("").toAbsolutePath();
        Path localGuide = workingDirectory.resolve("docs").resolve("reference").resolve("language.md");
        return Files.readString(
                Files.exists(localGuide)
                        ? localGuide
                        : workingDirectory
                                .resolveSibling("docs")
                                .resolve("reference")
                                .resolve("language.md"));
    }
}
