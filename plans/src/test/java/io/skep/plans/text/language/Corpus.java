package io.skep.plans.text.language;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.eval.Evaluator;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.eval.function.Functions;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The expressions and files that are evaluated by both Terraform and skep, and the data files they read. */
final class Corpus {

    static final String ERROR = "(error)";
    static final String STATIC = "(static)";
    private static final String ARROW = "   => ";

    /** An expression, its result in Terraform and in skep, and the reason if the two differ. */
    record Entry(String expression, String terraform, String skep, String reason) {}

    private Corpus() {}

    /** Loads entries on which Terraform and skep agree. */
    static List<Entry> loadMatching(String resource) {
        return readLines(resource).stream()
                .filter(line -> line.contains(ARROW))
                .filter(line -> !line.startsWith("# "))
                .map(line -> {
                    int arrow = line.lastIndexOf(ARROW);
                    String value = line.substring(arrow + ARROW.length());
                    return new Entry(line.substring(0, arrow), value, value.equals(STATIC) ? ERROR : value, "");
                })
                .toList();
    }

    /** Loads entries on which skep intentionally differs. */
    static List<Entry> loadDifferences(String resource) {
        List<Entry> entries = new ArrayList<>();
        String reason = "";
        for (String line : readLines(resource)) {
            if (line.startsWith("## ")) {
                reason = line.substring(3);
            } else if (line.contains(ARROW) && !line.startsWith("# ")) {
                int last = line.lastIndexOf(ARROW);
                int first = line.lastIndexOf(ARROW, last - 1);
                entries.add(new Entry(
                        line.substring(0, first),
                        line.substring(first + ARROW.length(), last),
                        line.substring(last + ARROW.length()),
                        reason));
            }
        }
        return entries;
    }

    /** Returns the value of an expression as JSON, or {@link #ERROR}. */
    static String evaluate(String expression) {
        Diagnostics diagnostics = new Diagnostics();
        return HclSyntax.parseExpression(new SourceFile("console", "jsonencode(" + expression + ")"), diagnostics)
                .flatMap(parsed ->
                        new Evaluator(Functions.in(dataDirectory())).evaluate(parsed, Scope.EMPTY, diagnostics))
                .map(value -> OpaqueValues.reveal(value) instanceof Value.Text(String json) ? json : ERROR)
                .orElse(ERROR);
    }

    /** Returns the line of the first error in a file, or {@code ok}. In the file's text, ¶ stands for a line break. */
    static String firstErrorLine(String file) {
        Diagnostics diagnostics = new Diagnostics();
        HclSyntax.parseHcl(new SourceFile("t.hcl", file.replace('¶', '\n')), diagnostics);
        return diagnostics.list().stream()
                .map(diagnostic -> diagnostic.subject().orElseThrow().start().line())
                .min(Integer::compare)
                .map(String::valueOf)
                .orElse("ok");
    }

    static Path dataDirectory() {
        try {
            return Path.of(
                    Objects.requireNonNull(Corpus.class.getResource("files")).toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    static List<String> readLines(String resource) {
        try (InputStream stream = Objects.requireNonNull(Corpus.class.getResourceAsStream(resource), resource)) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
