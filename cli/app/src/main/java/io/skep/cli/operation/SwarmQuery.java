package io.skep.cli.operation;

import io.skep.cli.context.StoredSecrets;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.SessionOptions;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.refresh.HostAccess;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.Wording;
import java.util.Optional;

/**
 * Runs commands that query the swarm or its hosts, or that execute the user's command there. These commands take no
 * lock, write no state and read only what they need.
 */
public final class SwarmQuery {

    private SwarmQuery() {}

    /** The body of a command that {@link SwarmQuery} runs. */
    @FunctionalInterface
    public interface QueryAction {
        ExitCode run(CommandSession session, HostAccess access) throws RemoteException, InterruptedException;
    }

    /** Runs the query and returns the exit code. */
    public static int run(SessionOptions options, QueryAction query) throws Exception {
        return run(options, false, query);
    }

    /** Like {@link #run}, for a query that shows what the swarm stores, which may include sensitive values. */
    public static int show(SessionOptions options, QueryAction query) throws Exception {
        return run(options, true, query);
    }

    private static int run(SessionOptions options, boolean showsSwarm, QueryAction query) throws Exception {
        options.skep().shortenProviderTimeout();
        CommandSession.SessionAction action = session -> session.withoutNeedingVariables((topology, loaded) -> {
            Optional<State> state = session.stateWithResources();
            if (state.isEmpty()) {
                throw new UserError("The state has no hosts and no swarm. Run `"
                        + session.skep().invocation() + " apply` to create them.");
            }
            try {
                HostAccess access = HostAccess.of(session.operationContext(loaded.resolver()), state.get());
                if (showsSwarm) {
                    StoredSecrets.learn(access, state.get(), topology);
                }
                return query.run(session, access);
            } catch (RemoteException e) {
                throw new UserError(Wording.sentence(String.valueOf(e.getMessage())), e);
            }
        });
        // Standard output may be a dump or a log, which a warning about the topology would corrupt.
        return options.output().json() ? options.run(action) : options.runReportingToStandardError(action);
    }
}
