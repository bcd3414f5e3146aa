package io.skep.cli.operation;

import io.skep.cli.context.CommandContext;
import io.skep.cli.report.ConfirmationPrompt;
import io.skep.cli.report.Reporter;
import io.skep.cli.session.OutputOptions;
import io.skep.cli.terminal.ExitCode;
import io.skep.drivers.LocalSetup;
import io.skep.drivers.host.CreateHost;
import io.skep.plans.core.apply.Preflight;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.failure.UserError;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The prerequisites that an apply must install or start on the machine that runs skep. They are shown before the user
 * is asked for approval.
 */
record LocalChanges(List<LocalSetup> setups) {

    static LocalChanges neededBy(Plan plan) throws InterruptedException {
        return new LocalChanges(CreateHost.localSetupFor(plan));
    }

    void announce(Reporter reporter) {
        if (!setups.isEmpty()) {
            reporter.display().print("\nTo create these hosts, skep must first change this machine:\n" + renderList());
        }
    }

    /** Asks for approval of only these changes. Returns the exit code if the user declines. */
    Optional<ExitCode> ask(CommandContext context, OutputOptions outputOptions) {
        if (setups.isEmpty()) {
            return Optional.empty();
        }
        if (!outputOptions.canPrompt()) {
            throw new UserError("These changes to this machine need approval, so nothing was changed:\n" + renderList()
                    + "\nRun the command again with -auto-approve.");
        }
        return ConfirmationPrompt.requiringYes(context, "\nChange this machine?")
                .ask("the same command with -auto-approve");
    }

    /**
     * Returns a preflight check that makes these changes and then runs {@code next}. Making them during the preflight
     * ensures that nothing is installed if the plan is stale or the state is locked.
     */
    Preflight asPreflightBefore(Preflight next, Reporter reporter) {
        return (plan, context) -> {
            for (LocalSetup setup : setups) {
                setup.run(reporter.display()::print);
            }
            next.check(plan, context);
        };
    }

    private String renderList() {
        return setups.stream().map(setup -> "  - " + setup.description()).collect(Collectors.joining("\n"));
    }
}
