package io.skep.cli.session;

import io.skep.cli.context.CommandContext;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.failure.UserError;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** Asks the user to approve a plan. Only {@code yes} is accepted, and it may come from a pipe. */
public final class ApprovalPrompt {
    private final CommandContext around;
    private final OutputOptions shown;

    public ApprovalPrompt(CommandContext around, OutputOptions shown) {
        this.around = around;
        this.shown = shown;
    }

    /**
     * Prompts for approval and waits for the answer.
     *
     * @throws UserError if no answer can be read; the message shows how to skip approval
     */
    public boolean agrees(CommandSession work, String operation, Plan plan) {
        if (!shown.mayAsk()) {
            throw unanswered(work, operation, plan);
        }
        String what = operation.equals("destroy")
                ? "Destroy all of these resources"
                : plan.terms().mode() == PlanOptions.Mode.REFRESH_ONLY ? "Update the state to reflect these changes" : "Perform these actions";
        work.report().screen().say("\n" + what + "? Type \"yes\" to confirm.");
        around.out().print("  Answer: ");
        around.out().flush();
        try {
            String answer = new BufferedReader(new InputStreamReader(around.in(), StandardCharsets.UTF_8)).readLine();
            if (answer == null) {
                around.out().println();
                throw unanswered(work, operation, plan);
            }
            around.out().println();
            return answer.strip().equals("yes");
        } catch (IOException unreadable) {
            throw new UncheckedIOException("Cannot read the answer", unreadable);
        }
    }

    private static UserError unanswered(CommandSession work, String operation, Plan plan) {
        return new UserError(
                "The plan needs approval, but no input is available. Nothing was changed." + " Run the command in a terminal, or add -auto-approve: " + work.skep().typed() + " " + operation + " -auto-approve" + work.options().typedAgain(plan.variables().keySet()));
    }
}
