package io.skep.cli.command.operate;

import io.skep.cli.operation.SwarmOperationRunner;
import io.skep.cli.report.ConfirmationPrompt;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.SessionOptions;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.view.RebalanceView;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.Wording;
import io.skep.swarm.service.RebalanceOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Spreads tasks evenly across the eligible nodes, for use after a node has joined or returned. */
@Command(
        name = "rebalance",
        description = {
            "Spread unevenly placed tasks across the nodes.",
            "Useful after a host has joined or returned. Restarts the tasks of one service at a time, following its update settings."
        },
        footer = {"  skep rebalance", "  skep rebalance web"})
public final class RebalanceCommand implements Callable<Integer> {
    @Mixin
    private final SessionOptions options = new SessionOptions();

    @Parameters(
            arity = "0..*",
            paramLabel = "SERVICE",
            description = "Service names or resource addresses. Default: all services that skep manages.")
    private final List<String> services = new ArrayList<>();

    @Option(names = "--auto-approve", description = "Skip interactive approval.")
    private boolean autoApprove;

    @Override
    public Integer call() throws Exception {
        return options.run(session ->
                session.withTopology((_, loaded) -> rebalance(session, new SwarmOperationRunner(session, loaded))));
    }

    private ExitCode rebalance(CommandSession session, SwarmOperationRunner runner) throws InterruptedException {
        Optional<State> state = runner.loadState();
        if (state.isEmpty()) {
            return ExitCode.FAILED;
        }
        RebalanceOperation operation;
        try {
            operation = RebalanceOperation.of(runner.readContext(state.get()), state.get(), services);
        } catch (RemoteException e) {
            throw new UserError("Nothing was changed: " + e.getMessage(), e);
        }
        show(session, runner, new RebalanceView(operation));
        if (operation.uneven().isEmpty()) {
            return ExitCode.SUCCESS;
        }
        NextStep resume = NextStep.skep("rebalance", services);
        String commandLine = runner.commandLine(resume);
        if (!autoApprove && !confirm(session, commandLine + " -auto-approve")) {
            runner.print("Canceled. Nothing was changed.");
            return ExitCode.FAILED;
        }
        Optional<ExitCode> failure = runner.execute(operation.steps(state.get()), resume);
        if (failure.isEmpty()) {
            runner.print("\nRebalanced " + Wording.count(operation.uneven().size(), "service") + ".");
        }
        return failure.orElse(ExitCode.SUCCESS);
    }

    private void show(CommandSession session, SwarmOperationRunner runner, RebalanceView view) {
        if (options.output().json()) {
            session.skep().context().out().println(JsonWriter.toJson(view.json()));
        } else {
            runner.print(view.text());
        }
    }

    private boolean confirm(CommandSession session, String commandLine) {
        if (!options.output().canPrompt()) {
            throw new UserError(
                    "Approval is required, but prompts are disabled. Nothing was changed. To skip approval, run: "
                            + commandLine);
        }
        return ConfirmationPrompt.requiringYes(session.skep().context(), "\nRebalance these services?")
                .confirm(commandLine);
    }
}
