package io.skep.cli.command.inspect;

import io.skep.cli.operation.SwarmQuery;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.TopologyCommand;
import io.skep.cli.session.UsesFlags;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.view.UsageView;
import io.skep.plans.core.refresh.HostAccess;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.usage.UsageReader;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the use of CPU and memory across the swarm. Takes no lock and changes nothing. */
@Command(
        name = "stats",
        description = {
            "Show the CPU and memory that services and hosts use.",
            "Measures for one second on each host, and compares the use with the limits."
        },
        footer = {"  skep stats", "  skep stats web -tasks"})
@UsesFlags({})
public final class StatsCommand extends TopologyCommand {
    @Parameters(
            arity = "0..*",
            paramLabel = "SERVICE|STACK|HOST",
            description = "Measure only the tasks of these services and stacks, or on these hosts.")
    private final List<String> filters = new ArrayList<>();

    @Option(names = "--tasks", description = "Show each task instead of each service.")
    private boolean tasks;

    @Override
    public Integer call() throws Exception {
        return SwarmQuery.show(options, this::showUsage);
    }

    private ExitCode showUsage(CommandSession session, HostAccess access) throws RemoteException, InterruptedException {
        EngineReader manager = Managers.require(access.readContext())
                .orElseThrow(() -> new UserError("No swarm exists, so there is nothing to measure."))
                .engine();
        UsageView view = new UsageView(
                UsageReader.read(access.readContext(), skep().context().clock(), manager, filters));
        out().println(options.output().json() ? view.json() : view.text(tasks));
        return ExitCode.SUCCESS;
    }
}
