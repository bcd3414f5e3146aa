package io.skep.cli.command.operate;

import io.skep.cli.operation.Approval;
import io.skep.cli.operation.CommandRun;
import io.skep.cli.report.ConfirmationPrompt;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.failure.NextStep;
import java.util.Optional;

/** The approval of a command that gives up part of the swarm. It needs {@code -disaster}, and the topology's name. */
final class DisasterApproval {

    private DisasterApproval() {}

    /** Without {@code -disaster}, the command ends once it has shown its impact. */
    static Approval undeclared(CommandRun run, NextStep... nextSteps) {
        return _ -> {
            run.print("\nNothing was changed.");
            run.advise(nextSteps);
            return Optional.of(ExitCode.REFUSED);
        };
    }

    /** Asks for the topology's name, unless {@code -auto-approve} is set. */
    static Approval declared(CommandRun run, boolean autoApprove, NextStep command) {
        return plan -> {
            ConfirmationPrompt prompt =
                    ConfirmationPrompt.requiringName(run.session().skep().context(), plan.topology());
            if (autoApprove) {
                return Optional.empty();
            } else if (run.session().output().canPrompt()) {
                return prompt.ask(run.commandLine(run.withConsent(command)) + " -auto-approve");
            }
            run.print("Canceled. Nothing was changed.");
            run.advise(NextStep.manual("To confirm without a prompt, add -auto-approve."));
            return Optional.of(ExitCode.REFUSED);
        };
    }
}
