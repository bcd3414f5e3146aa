package io.skep.cli.command.workflow;

import io.skep.cli.operation.ApplyWorkflow;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.SessionOptions;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanOptions;
import io.skep.plans.failure.UserError;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes the cluster what the topology says, or carries out a saved plan. */
@Command(
        name = "apply",
        description = {
            "Create or update the cluster to match the topology.",
            "Shows a plan and asks for approval, unless a saved plan is given. An interrupted apply resumes when you run it again."
        },
        footer = {"  skep apply", "  skep apply next.plan", "  skep apply -replace='host.worker[0]'"})
public final class ApplyCommand implements Callable<Integer> {
    @Mixin
    private final SessionOptions options = new SessionOptions();

    @Option(
            names = "--auto-approve",
            description = "Skip approval of the plan, and of what it needs installed on this machine.")
    private boolean approved;

    @Option(names = "--destroy", description = "Destroy everything; the same as skep destroy.")
    private boolean destroy;

    @Option(
            names = "--skip-preflight",
            description = "Skip the checks of hosts, engines and the swarm that run before the first step.")
    private boolean skipsPreflight;

    @Parameters(arity = "0..1", paramLabel = "FILE", description = "A saved plan, which is applied without asking.")
    private @Nullable Path file;

    @Override
    public Integer call() throws Exception {
        return options.doing(work -> file == null ? planAndApply(work) : applySaved(work, file));
    }

    private ExitCode planAndApply(CommandSession work) throws InterruptedException {
        return work.withTopology((topology, project) -> new ApplyWorkflow(work, options.shown(), approved, !skipsPreflight)
                .planAndApply(topology, project, destroy));
    }

    private ExitCode applySaved(CommandSession work, Path typed) throws InterruptedException {
        if (destroy || options.planning().decides()) {
            throw new UserError("A saved plan is done as it is, so -target, -exclude, -replace, -refresh-only,"
                    + " -forget-unreachable and -destroy cannot be given with it."
                    + " Give them to plan instead, or apply without a file.");
        }
        Plan plan = work.saved(typed);
        return new ApplyWorkflow(work, options.shown(), approved, !skipsPreflight)
                .apply(
                        plan,
                        work.resolving(plan),
                        plan.terms().mode() == PlanOptions.Mode.DESTROY ? "destroy" : "apply");
    }
}
