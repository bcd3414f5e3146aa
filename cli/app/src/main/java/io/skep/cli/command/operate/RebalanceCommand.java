package io.skep.cli.command.operate;

import io.skep.cli.operation.Approval;
import io.skep.cli.operation.CommandRun;
import io.skep.cli.session.SessionFlags;
import io.skep.cli.session.TopologyCommand;
import io.skep.cli.session.UsesFlags;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.view.RebalanceView;
import io.skep.plans.core.command.AppliedCluster;
import io.skep.plans.failure.NextStep;
import io.skep.plans.text.Wording;
import io.skep.swarm.service.RebalanceOperation;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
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
@UsesFlags({SessionFlags.PARALLELISM, SessionFlags.LOCKING, SessionFlags.INPUT, SessionFlags.IMPACT})
public final class RebalanceCommand extends TopologyCommand {
    @Parameters(
            arity = "0..*",
            paramLabel = "SERVICE",
            description =
                    "Service names, Compose names or resource addresses. Default: all services that skep manages.")
    private final List<String> services = new ArrayList<>();

    @Option(names = "--auto-approve", description = "Skip interactive approval.")
    private boolean autoApprove;

    @Override
    public Integer call() throws Exception {
        return CommandRun.run(options, /* mayAsk= */ !autoApprove, this::rebalance);
    }

    private ExitCode rebalance(CommandRun run) throws InterruptedException {
        AppliedCluster cluster = run.refresh();
        RebalanceOperation operation =
                run.read("Nothing was changed", () -> RebalanceOperation.of(cluster.view(), cluster.state(), services));

        RebalanceView view = new RebalanceView(operation);
        if (options.output().json()) {
            out().println(JsonWriter.toJson(view.json()));
        } else {
            run.print(view.text());
        }
        if (operation.uneven().isEmpty()) {
            return ExitCode.SUCCESS;
        }

        NextStep resume = NextStep.skep("rebalance", services);
        Approval approval = run.confirmation("Rebalance these services?", resume, autoApprove);
        return run.complete(
                cluster,
                operation.steps(cluster.state()),
                approval,
                resume,
                () -> "Rebalanced " + Wording.count(operation.uneven().size(), "service") + ".");
    }
}
