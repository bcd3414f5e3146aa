package io.skep.cli.command.inspect;

import io.skep.cli.health.StackRelease;
import io.skep.cli.operation.SwarmQuery;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.TopologyCommand;
import io.skep.cli.session.UsesFlags;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.view.ReleasesView;
import io.skep.plans.core.refresh.HostAccess;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.service.release.ReleaseList;
import io.skep.swarm.service.release.ReleaseState;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Lists the releases that a rollback can return to. Takes no lock and changes nothing. */
@Command(
        name = "releases",
        description = {
            "List the last five releases, with their commits and images.",
            "Marks the one that is live. `skep rollback -to` returns to any of the others."
        },
        footer = {"  skep releases", "  skep releases shop -json"})
@UsesFlags({})
public final class ReleasesCommand extends TopologyCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "STACK",
            description = "List only this stack, or a service that is in none.")
    private Optional<String> name = Optional.empty();

    @Override
    public Integer call() throws Exception {
        return SwarmQuery.show(options, this::list);
    }

    private ExitCode list(CommandSession session, HostAccess access) throws RemoteException, InterruptedException {
        State state = session.store().load().orElseThrow();
        List<ReleaseState> stacks =
                name.map(given -> List.of(find(state, given))).orElseGet(() -> StackRelease.stacksIn(state));
        ReleasesView view = new ReleasesView(ReleaseList.read(access.readContext(), stacks));
        out().println(options.output().json() ? view.json() : view.text());
        return ExitCode.SUCCESS;
    }

    private static ReleaseState find(State state, String name) {
        return ReleaseState.find(
                state,
                name,
                stack -> new UserError(
                        name + " is part of " + stack + ", which is released as a whole.",
                        NextStep.skep("releases", stack.name())));
    }
}
