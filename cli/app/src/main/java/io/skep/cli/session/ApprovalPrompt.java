package io.skep.cli.session;

import io.skep.cli.context.CommandContext;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.failure.UserError;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** Asks the user to approve a plan. Only {@code yes} is accepted, and it may come from a pipe. */
public final class ApprovalPrompt {
    private final CommandContext context;
    private final OutputOptions outputOptions;

    public ApprovalPrompt(CommandContext context, OutputOptions outputOptions) {
        this.context = context;
        this.outputOptions = outputOptions;
    }

    /**
     * Prompts for approval and waits for the answer.
     *
     * @throws UserError if no answer can be read; the message shows how to skip approval
     */
    public boolean confirm(CommandSession session, String operation, Plan plan) {
        if (!outputOptions.canPrompt()) {
            throw noInputError(session, operation, plan);
        }
        String question = operation.equals("destroy")
                ? "Destroy all of these resources"
                : plan.metadata().mode() == PlanOptions.Mode.REFRESH_ONLY
                        ? "Update the state to reflect these changes"
                        : "Perform these actions";
        session.reporter().display().print("\n" + question + "? Type \"yes\" to confirm.");
        context.out().print("  Answer: ");
        context.out().flush();
        try {
            String answer = new BufferedReader(new InputStreamReader(context.in(), StandardCharsets.UTF_8)).readLine();
            if (answer == null) {
                context.out().println();
                throw noInputError(session, operation, plan);
            }
            context.out().println();
            return answer.strip().equals("yes");
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the answer", e);
        }
    }

    private static UserError noInputError(CommandSession session, String operation, Plan plan) {
        return new UserError("The plan needs approval, but no input is available. Nothing was changed."
                + " Run the command in a terminal, or add -auto-approve: "
                + session.skep().invocation() + " " + operation + " -auto-approve"
                + session.options().toArguments(plan.variables().keySet()));
    }
}
