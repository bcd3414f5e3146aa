package io.skep.cli.operation;

import io.skep.cli.context.CommandContext;
import io.skep.cli.report.ConfirmationPrompt;
import io.skep.cli.report.Reporter;
import io.skep.cli.session.OutputOptions;
import io.skep.drivers.LocalSetup;
import io.skep.drivers.registry.Drivers;
import io.skep.plans.core.apply.Preflight;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.failure.UserError;
import java.util.List;
import java.util.stream.Collectors;

/** What an apply must install or start on the machine that runs skep. It is shown before the user is asked for approval. */
record LocalChanges(List<LocalSetup> setups) {

    static LocalChanges neededBy(Plan plan) throws InterruptedException {
        return new LocalChanges(Drivers.localSetupFor(plan));
    }

    void announce(Reporter report) {
        if (!setups.isEmpty()) {
            report.screen().say("\nTo create these hosts, skep must first change this machine:\n" + list());
        }
    }

    /** Asks about these changes alone. True without asking when there are none. */
    boolean approvedBy(CommandContext around, OutputOptions shown) {
        if (setups.isEmpty()) {
            return true;
        }
        if (!shown.mayAsk()) {
            throw new UserError("These changes to this machine need approval, so nothing was done:\n" + list()
                    + "\nRun the command again with -auto-approve.");
        }
        return ConfirmationPrompt.yes(around, "\nChange this machine?").agrees("the same command with -auto-approve");
    }

    /** Makes the changes as the first preflight step, so that a stale plan or a held lock installs nothing. */
    Preflight before(Preflight next, Reporter report) {
        return (plan, context) -> {
            for (LocalSetup setup : setups) {
                setup.run(report.screen()::say);
            }
            next.over(plan, context);
        };
    }

    private String list() {
        return setups.stream().map(setup -> "  - " + setup.description()).collect(Collectors.joining("\n"));
    }
}
