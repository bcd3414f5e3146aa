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
 * What commands have in common that ask the swarm or its hosts something, or have them run what the user types: they take no lock, write
 * nothing, and look at no more than they need.
 */
public final class SwarmQuery {

    private SwarmQuery() {}

    /** What is asked. */
    @FunctionalInterface
    public interface Asked {
        ExitCode through(CommandSession work, HostAccess reach) throws RemoteException, InterruptedException;
    }

    /** Asks it; the result is the exit code. */
    public static int doing(SessionOptions options, Asked asked) throws Exception {
        return options.doing(work -> work.withTopology((_, project) -> {
            Optional<State> state =
                    work.store().load().filter(found -> !found.resources().isEmpty());
            if (state.isEmpty()) {
                throw new UserError("Nothing is recorded here: no host and no swarm. To make them, type: "
                        + work.skep().typed() + " apply");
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
