package io.skep.cli.command;

import io.skep.drivers.Drivers;

import io.skep.drivers.LocalSetup;
import io.skep.plans.apply.Preflight;
import io.skep.plans.failure.UserError;
import io.skep.plans.plan.Plan;
import java.util.List;
import java.util.stream.Collectors;

/** What an apply must install or start on the machine that runs skep. It is shown before the user is asked for approval. */
record LocalChanges(List<LocalSetup> setups) {

    static LocalChanges neededBy(Plan plan) throws InterruptedException {
        return new LocalChanges(Drivers.localSetupFor(plan));
    }

    void announce(Report report) {
        if (!setups.isEmpty()) {
            report.screen().say("\nTo create these hosts, skep must first change this machine:\n" + list());
        }
    }

    /** Asks about these changes alone. True without asking when there are none. */
    boolean approvedBy(Surroundings around, ShownOptions shown) {
        if (setups.isEmpty()) {
            return true;
        }
        if (!shown.mayAsk()) {
            throw new UserError("These changes to this machine need approval, so nothing was done:\n" + list()
                    + "\nRun the command again with -auto-approve.");
        }
        return PlainQuestion.yes(around, "\nChange this machine?").agrees("the same command with -auto-approve");
    }

    /** Makes the changes as the first preflight step, so that a stale plan or a held lock installs nothing. */
    Preflight before(Preflight next, Report report) {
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
