package io.skep.cli.command.operate;

import io.skep.cli.operation.SwarmOperationRunner;
import io.skep.cli.report.ConfirmationPrompt;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.SessionOptions;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.view.RebalanceView;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.service.RebalanceOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Spreads tasks over the nodes that may have them, after a node came back or joined. */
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
    private boolean approved;

    @Override
    public Integer call() throws Exception {
        return options.doing(work -> work.withTopology((_, project) -> rebalance(work, new SwarmOperationRunner(work, project))));
    }

    private ExitCode rebalance(CommandSession work, SwarmOperationRunner operating) throws InterruptedException {
        Optional<State> state = operating.state();
        if (state.isEmpty()) {
            return ExitCode.FAILED;
        }
        RebalanceOperation rebalancing;
        try {
            rebalancing = RebalanceOperation.of(operating.recorded(state.get()), state.get(), services);
        } catch (RemoteException silent) {
            throw new UserError("Nothing was changed: " + silent.getMessage(), silent);
        }
        show(work, operating, new RebalanceView(rebalancing));
        if (rebalancing.uneven().isEmpty()) {
            return ExitCode.SUCCESS;
        }
        String typed =
                work.skep().typed() + " rebalance" + (services.isEmpty() ? "" : " " + DrainCommand.quoted(services));
        if (!approved && !agrees(work, typed + " -auto-approve")) {
            operating.say("Nothing was done.");
            return ExitCode.FAILED;
        }
        Optional<ExitCode> failed = operating.carriedOut(rebalancing.steps(state.get()), typed);
        if (failed.isEmpty()) {
            operating.say("\nRebalanced: " + rebalancing.uneven().size()
                    + (rebalancing.uneven().size() == 1 ? " service." : " services."));
        }
        return failed.orElse(ExitCode.SUCCESS);
    }

    private void show(CommandSession work, SwarmOperationRunner operating, RebalanceView text) {
        if (options.shown().json()) {
            work.skep().around().out().println(JsonWriter.text(text.json()));
        } else {
            operating.say(text.text());
        }
    }

    private boolean agrees(CommandSession work, String typed) {
        if (!options.shown().mayAsk()) {
            throw new UserError("Nobody may be asked, so nothing was done. To have it done, type: " + typed);
        }
        return ConfirmationPrompt.yes(work.skep().around(), "\nDo you want this to be done?")
                .agrees(typed);
    }
}
