package io.skep.plans.text.language;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.text.SourceFile;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the summary and location of every syntax error, and that no follow-on errors are reported. */
class RejectionsTest {

    private static final String ARROW = "   => ";

    static List<Arguments> rejected() {
        return Corpus.readLines("rejections.txt").stream()
                .filter(line -> line.contains(ARROW) && !line.startsWith("# "))
                .map(line -> line.split(ARROW))
                .map(parts -> Arguments.of(parts[0], parts[1]))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("rejected")
    void reports_a_syntax_error_at_its_location(String file, String expected) {
        Diagnostics diagnostics = new Diagnostics();
        HclSyntax.parseHcl(new SourceFile("t.hcl", file.replace('¶', '\n')), diagnostics);

        assertThat(diagnostics.list().stream()
                        .map(diagnostic -> diagnostic
                                        .subject()
                                        .orElseThrow()
                                        .start()
                                        .line() + ":"
                                + diagnostic.subject().orElseThrow().start().column() + " " + diagnostic.summary())
                        .collect(Collectors.joining("; ")))
                .isEqualTo(expected);
    }
}
