package io.skep.plans.text.language;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/**
 * Checks that skep evaluates expressions and rejects files as Terraform does, except for intentional differences.
 * Terraform's results are recorded in the corpus, which {@link TerraformTest} verifies.
 */
class ConsoleTest {

    @Test
    void expressions_evaluate_as_in_terraform() {
        List<Corpus.Entry> entries = Corpus.loadMatching("console.txt");

        assertThat(entries).hasSizeGreaterThan(1400);
        assertResultsMatch(entries, Corpus::evaluate);
    }

    @Test
    void intentionally_different_expressions_have_their_documented_values() {
        List<Corpus.Entry> entries = Corpus.loadDifferences("differences.txt");

        assertThat(entries)
                .hasSizeBetween(40, 80)
                .allMatch(entry -> !entry.skep().equals(entry.terraform()));
        assertResultsMatch(entries, Corpus::evaluate);
    }

    @Test
    void rejects_a_file_at_the_same_line_as_terraform() {
        List<Corpus.Entry> entries = Corpus.loadMatching("files.txt");

        assertThat(entries).hasSizeGreaterThan(250);
        assertResultsMatch(entries, Corpus::firstErrorLine);
    }

    @Test
    void intentionally_different_files_have_their_documented_results() {
        List<Corpus.Entry> entries = Corpus.loadDifferences("files-differences.txt");

        assertThat(entries)
                .hasSizeBetween(20, 40)
                .allMatch(entry -> !entry.skep().equals(entry.terraform()));
        assertResultsMatch(entries, Corpus::firstErrorLine);
    }

    private static void assertResultsMatch(List<Corpus.Entry> entries, UnaryOperator<String> evaluator) {
        List<String> mismatches = entries.stream()
                .filter(entry -> !evaluator.apply(entry.expression()).equals(entry.skep()))
                .map(entry -> entry.expression() + " evaluates to " + evaluator.apply(entry.expression())
                        + ", expected " + entry.skep())
                .toList();
        assertThat(mismatches).isEmpty();
    }
}
