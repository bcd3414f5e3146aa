package io.skep.cli.operation;

import io.skep.cli.session.CommandSession;
import io.skep.cli.session.SessionOptions;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.refresh.HostAccess;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import java.util.Locale;
import java.util.Optional;

/**
 * Runs commands that query the swarm or its hosts, or that execute the user's command there. These commands take no
 * lock, write no state and read only what they need.
 */
public final class SwarmQuery {

    private SwarmQuery() {}

    /** The body of such a command. */
    @FunctionalInterface
    public interface Asked {
        ExitCode through(CommandSession work, HostAccess reach) throws RemoteException, InterruptedException;
    }

    /** Runs the query and returns the exit code. */
    public static int doing(SessionOptions options, Asked asked) throws Exception {
        return options.doing(work -> work.withTopology((_, project) -> {
            Optional<State> state =
                    work.store().load().filter(found -> !found.resources().isEmpty());
            if (state.isEmpty()) {
                throw new UserError("The state has no hosts and no swarm. Run `" + work.skep().typed() + " apply` to create them.");
            }
            try {
                return asked.through(
                        work,
                        HostAccess.of(work.setting(project.resolving(), work.report().screen()), state.get()));
            } catch (RemoteException silent) {
                throw new UserError(sentence(String.valueOf(silent.getMessage())), silent);
            }
        }));
    }

    private static String sentence(String words) {
        return words.substring(0, 1).toUpperCase(Locale.ROOT) + words.substring(1) + ".";
    }
}
