package io.skep.cli.report;

import io.skep.cli.view.HostMessages;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.provision.doctor.Finding;
import io.skep.provision.doctor.HostPreflight;
import java.util.List;

/**
 * Reports the progress and findings of the preflight checks that run before an apply. Findings have the same wording as
 * in {@code skep doctor}.
 */
public record PreflightReporter(Reporter reporter) implements HostPreflight.Reporter {

    @Override
    public void progress(String text) {
        reporter.display().print(text);
    }

    @Override
    public void report(List<Finding> findings) {
        reporter.diagnostics(
                findings.stream().map(PreflightReporter::toDiagnostic).toList(),
                Sources.NONE,
                HostMessages.forFindings(findings));
    }

    private static Diagnostic toDiagnostic(Finding finding) {
        String summary = (finding.host().isEmpty() ? "" : finding.host() + ": ") + finding.message();
        Diagnostic error = Diagnostic.error(summary, finding.remedy() + ".");
        return finding.fatal() ? error : error.asWarning();
    }
}
