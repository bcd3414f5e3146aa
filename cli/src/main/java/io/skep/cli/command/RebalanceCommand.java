package io.skep.cli.command;

import io.skep.cli.ExitCode;
import io.skep.cli.show.Json;
import io.skep.cli.show.RebalanceText;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.state.State;
import io.skep.swarm.service.Rebalancing;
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
    private final WorkOptions options = new WorkOptions();

    @Parameters(
            arity = "0..*",
            paramLabel = "SERVICE",
            description = "Service names or resource addresses. Default: all services that skep manages.")
    private final List<String> services = new ArrayList<>();

    @Option(names = "--auto-approve", description = "Skip interactive approval.")
    private boolean approved;

    @Override
    public Integer call() throws Exception {
        return options.doing(work -> work.withTopology((_, project) -> rebalance(work, new Operating(work, project))));
    }

    private ExitCode rebalance(Work work, Operating operating) throws InterruptedException {
        Optional<State> state = operating.state();
        if (state.isEmpty()) {
            return ExitCode.FAILED;
        }
        Rebalancing rebalancing;
        try {
            rebalancing = Rebalancing.of(operating.recorded(state.get()), state.get(), services);
        } catch (RemoteException silent) {
            throw new UserError("Nothing was changed: " + silent.getMessage(), silent);
        }
        show(work, operating, new RebalanceText(rebalancing));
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

    private void show(Work work, Operating operating, RebalanceText text) {
        if (options.shown().json()) {
            work.skep().around().out().println(Json.text(text.json()));
        } else {
            operating.say(text.text());
        }
    }

    private boolean agrees(Work work, String typed) {
        if (!options.shown().mayAsk()) {
            throw new UserError("Nobody may be asked, so nothing was done. To have it done, type: " + typed);
        }
        return PlainQuestion.yes(work.skep().around(), "\nDo you want this to be done?")
                .agrees(typed);
    }
}
