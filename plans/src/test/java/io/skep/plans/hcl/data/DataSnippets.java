package io.skep.plans.hcl.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourceRange;
import java.util.List;
import java.util.Map;

/** Parses YAML, JSON and HCL snippets for tests. */
final class DataSnippets {
    static final BlockShapes SHAPES = BlockShapes.of(Map.of(
            "host",
            BlockShape.of(1, BlockShapes.of(Map.of("driver", BlockShape.labels(1), "engine", BlockShape.labels(0)))),
            "swarm",
            BlockShape.labels(0)));

    private DataSnippets() {}

    static Body read(String name, String text) {
        Diagnostics diagnostics = new Diagnostics();
        Body body = read(name, text, diagnostics);
        assertThat(diagnostics.list()).isEmpty();
        return body;
    }

    static List<Diagnostic> diagnosticsOf(String name, String text) {
        Diagnostics diagnostics = new Diagnostics();
        read(name, text, diagnostics);
        return diagnostics.list();
    }

    private static Body read(String name, String text, Diagnostics diagnostics) {
        return new DocumentReader(SHAPES, diagnostics)
                .read(new SourceFile(name, text))
                .orElseThrow()
                .body();
    }

    static String summarize(Diagnostic diagnostic) {
        SourceRange range = diagnostic.subject().orElseThrow();
        return range.start().line() + ":" + range.start().column() + "-"
                + range.end().column() + " " + diagnostic.summary();
    }
}
