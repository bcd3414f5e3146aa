package io.skep.cli.scenarios.harness;

import io.skep.plans.apply.Pace;
import io.skep.plans.core.apply.Preflight;
import io.skep.plans.core.apply.PreflightContext;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.failure.PreflightFailure;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Severity;
import io.skep.provision.doctor.HostPreflight;
import io.skep.provision.problem.Problem;
import io.skep.swarm.cluster.SwarmPreflight;
import java.util.List;

/** Runs the preflight checks of {@code skep apply} and discards their output. */
public record TrialPreflight(boolean checkHosts, Pace clock) implements Preflight, HostPreflight.Reporter {
    @Override
    public void check(Plan plan, PreflightContext context) throws InterruptedException {
        List<Diagnostic> errors = SwarmPreflight.check(plan, context).stream()
                .filter(each -> each.severity() == Severity.ERROR)
                .toList();
        if (!errors.isEmpty()) {
            throw new PreflightFailure(errors.toString());
        }
        if (checkHosts) {
            new HostPreflight(clock::now, _ -> {}, this).check(plan, context);
        }
    }

    @Override
    public void progress(String text) {}

    @Override
    public void report(List<Problem> findings) {}
}
