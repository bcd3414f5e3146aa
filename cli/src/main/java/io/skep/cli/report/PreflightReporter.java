package io.skep.cli.report;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.provision.doctor.Finding;
import io.skep.provision.doctor.HostPreflight;
import java.util.List;

/** Tells what hosts were looked over before an apply, and what was found: in the doctor's words. */
public record PreflightReporter(Reporter report) implements HostPreflight.Told {

    @Override
    public void line(String text) {
        report.screen().say(text);
    }

    @Override
    public void findings(List<Finding> findings) {
        report.diagnostics(findings.stream().map(PreflightReporter::diagnostic).toList(), Sources.NONE);
    }

    private static Diagnostic diagnostic(Finding finding) {
        String what = (finding.host().isEmpty() ? "" : finding.host() + ": ") + finding.what();
        Diagnostic error = Diagnostic.error(what, finding.remedy() + ".");
        return finding.fatal() ? error : error.asWarning();
    }
}
