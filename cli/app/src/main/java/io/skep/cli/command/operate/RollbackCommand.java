package io.skep.cli.command.operate;

import io.skep.cli.operation.Approval;
import io.skep.cli.operation.CommandRun;
import io.skep.cli.session.SessionFlags;
import io.skep.cli.session.TopologyCommand;
import io.skep.cli.session.UsesFlags;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.view.RollbackView;
import io.skep.plans.core.command.AppliedCluster;
import io.skep.plans.core.command.ChosenSteps;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.swarm.service.release.LiftHold;
import io.skep.swarm.service.release.ReleaseState;
import io.skep.swarm.service.release.RollbackOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Takes a stack or a service back to one of the last releases that ran whole. */
@Command(
        name = "rollback",
        description = {
            "Take a stack or a service back to an earlier release.",
            "Restores the images, variables, configs and secrets of its services and scheduled jobs. Runs no migration, and leaves data as it is.",
            "-exclude leaves a service as it is. A plain apply leaves the others rolled back, until you release a new version."
        },
        footer = {
            "  skep rollback shop",
            "  skep rollback shop -to=3f2a9c1",
            "  skep rollback shop -exclude=db",
            "  skep rollback -lift shop"
        })
@UsesFlags({
    SessionFlags.PARALLELISM,
    SessionFlags.LOCKING,
    SessionFlags.INPUT,
    SessionFlags.IMPACT,
    SessionFlags.EXCLUDING
})
public final class RollbackCommand extends TopologyCommand {

    @Parameters(paramLabel = "STACK", description = "The stack, or a service that is in none.")
    private String name = "";

    @Option(
            names = "--to",
            paramLabel = "RELEASE",
            description =
                    "Return to this one of the last five releases, by its number or commit. Default: the previous one.")
    private Optional<String> to = Optional.empty();

    @Option(names = "--lift", description = "Lift the hold, so that the next apply releases the topology's version.")
    private boolean lift;

    @Option(names = "--auto-approve", description = "Skip interactive approval.")
    private boolean autoApprove;

    @Override
    public Integer call() throws Exception {
        if (lift && to.isPresent()) {
            throw new UserError("-lift changes no service, so it cannot be combined with -to.");
        }
        return CommandRun.run(options, /* mayAsk= */ !autoApprove && !lift, run -> lift ? lift(run) : rollBack(run));
    }

    private ExitCode rollBack(CommandRun run) throws InterruptedException {
        AppliedCluster cluster = run.refresh();
        ReleaseState release = find(cluster);
        List<String> excludes = run.session().options().excludes();
        RollbackOperation operation =
                run.read("Nothing was changed", () -> RollbackOperation.of(cluster.view(), release, to, excludes));
        ChosenSteps steps = operation.steps();
        RollbackView view = new RollbackView(operation);
        if (options.output().json()) {
            out().println(JsonWriter.toJson(view.json()));
        } else {
            run.print(steps.isEmpty() ? view.withoutChanges() : view.text());
        }
        if (steps.isEmpty()) {
            return ExitCode.SUCCESS;
        }
        List<String> arguments = new ArrayList<>(List.of(name));
        to.ifPresent(_ -> arguments.add("-to=" + operation.target().number()));
        excludes.forEach(service -> arguments.add("-exclude=" + service));
        NextStep resume = NextStep.skep("rollback", arguments);
        String hold = operation.holds()
                ? " An apply leaves it so until you release new code. To let the next apply undo the rollback, run: "
                        + skep().invocation() + " rollback -lift " + name
                : "";
        return run.complete(
                cluster,
                steps,
                run.confirmation("Roll back " + release.subject() + "?", resume, autoApprove),
                resume,
                () -> "Rolled back " + release.subject() + " to "
                        + operation.target().title() + "." + hold);
    }

    private ReleaseState find(AppliedCluster cluster) {
        return ReleaseState.find(
                cluster.state(),
                name,
                stack -> new UserError(
                        name + " is part of " + stack
                                + ", which is rolled back as a whole. -exclude leaves a service as it is.",
                        stack.rollback()));
    }

    private ExitCode lift(CommandRun run) throws InterruptedException {
        AppliedCluster cluster = run.refresh();
        ReleaseState release = find(cluster);
        if (!release.isHeld()) {
            run.print("No changes. No rollback holds " + release.subject() + ".");
            return ExitCode.SUCCESS;
        }
        return run.complete(
                cluster,
                ChosenSteps.inOrder(List.of(LiftHold.of(release))),
                Approval.NONE,
                NextStep.skep("rollback", "-lift", name),
                () -> "The next apply releases " + release.subject() + " as the topology has it.");
    }
}
