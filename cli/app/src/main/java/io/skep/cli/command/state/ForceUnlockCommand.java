package io.skep.cli.command.state;

import io.skep.cli.report.ConfirmationPrompt;
import io.skep.cli.session.EvaluatingCommand;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.store.Leases;
import io.skep.plans.core.store.LockHolder;
import io.skep.plans.core.store.ServerLock;
import io.skep.plans.failure.UserError;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Releases a stale state lock, such as one left by a crashed run. Also releases a lock that the backend's server holds.
 */
@Command(
        name = "force-unlock",
        description = {
            "Release a stale lock on the state.",
            "If the process that held the lock is still running, it can no longer write to the state."
        },
        footer = "  skep force-unlock 3f0c6f3e-0000-4000-8000-00000000ca75")
public final class ForceUnlockCommand extends EvaluatingCommand {
    @Parameters(paramLabel = "ID", description = "The lock ID, as printed by skep lock show.")
    @SuppressWarnings("NullAway.Init") // required, so picocli sets it before call()
    private String id;

    @Option(names = "--force", description = "Skip interactive approval.")
    private boolean force;

    @Override
    public Integer call() {
        Leases leases = backend().store().leases();
        Optional<ServerLock> serverLock = leases.serverLock();
        if (serverLock.filter(lock -> lock.id().equals(id)).isPresent()) {
            return releaseServerLock(leases, serverLock.get());
        }
        Optional<LockHolder> holder =
                leases.holder().filter(candidate -> candidate.record().id().equals(id));
        if (holder.isEmpty() && serverLock.isPresent()) {
            throw new UserError("No lock has the ID " + id + ". The server holds a lock: " + serverLock.get()
                    + ". To release it, run: " + skep().invocation() + " force-unlock "
                    + serverLock.get().id());
        }
        if (holder.isPresent()) {
            String warning = leases.health(holder.get()) == LockHolder.Health.AT_WORK
                    ? " Its holder sent a heartbeat moments ago. If it is still running, two runs will change the same hosts."
                    : "";
            Optional<ExitCode> declined =
                    ask("The state is locked: " + holder.get().record() + "." + warning);
            if (declined.isPresent()) {
                return declined.get().number();
            }
        }
        LockHolder released = leases.forceUnlock(id);
        out().println("Released the lock: " + released.record() + ".");
        return ExitCode.SUCCESS.number();
    }

    private int releaseServerLock(Leases leases, ServerLock lock) {
        Optional<ExitCode> declined =
                ask("The server holds a lock: " + lock + ". If that run is still writing, the state can be damaged.");
        if (declined.isPresent()) {
            return declined.get().number();
        }
        leases.forceUnlock(lock);
        if (leases.serverLock().filter(lock::equals).isPresent()) {
            throw new UserError("The server did not release its lock: " + lock + ". Remove the lock on the server.");
        }
        out().println("Released the server's lock: " + lock + ".");
        return ExitCode.SUCCESS.number();
    }

    private Optional<ExitCode> ask(String lockDescription) {
        return force
                ? Optional.empty()
                : ConfirmationPrompt.requiringYes(skep(), lockDescription + "\nForce-unlock the state?")
                        .ask(skep().invocation() + " force-unlock -force " + id);
    }
}
