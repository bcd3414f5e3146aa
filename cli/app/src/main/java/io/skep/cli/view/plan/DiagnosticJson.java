package io.skep.cli.view.plan;

import io.skep.cli.terminal.JsonWriter;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Severity;
import io.skep.plans.hcl.diagnostic.Sources;
import java.util.List;

/** Renders diagnostics as one JSON document in the format of {@code terraform validate -json}. */
public final class DiagnosticJson {
    private DiagnosticJson() {}

    public static String document(List<Diagnostic> diagnostics, Sources sources) {
        long errorCount = diagnostics.stream()
                .filter(diagnostic -> diagnostic.severity() == Severity.ERROR)
                .count();
        return JsonWriter.toJson(JsonWriter.object()
                .with("format_version", "1.0")
                .with("valid", errorCount == 0)
                .with("error_count", errorCount)
                .with("warning_count", diagnostics.size() - errorCount)
                .with(
                        "diagnostics",
                        diagnostics.stream()
                                .map(diagnostic -> JsonFragments.diagnostic(diagnostic, sources))
                                .toList()));
    }
}
