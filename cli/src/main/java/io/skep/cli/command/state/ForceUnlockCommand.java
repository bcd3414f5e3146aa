package io.skep.cli.command.state;

import io.skep.cli.context.BackendConfig;
import io.skep.cli.context.SkepCommand;
import io.skep.cli.context.VariableOptions;
import io.skep.cli.report.ConfirmationPrompt;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.store.Leases;
import io.skep.plans.core.store.LockHolder;
import io.skep.plans.core.store.ServerLock;
import io.skep.plans.failure.UserError;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Breaks the lock of a run that will never give it up. */
@Command(
        name = "force-unlock",
        description = {
            "Release a stale lock on the state.",
            "If the run that held the lock is still alive, it can no longer write to the state."
        },
        footer = "  skep force-unlock 3f0c6f3e-0000-4000-8000-00000000ca75")
public final class ForceUnlockCommand implements Callable<Integer> {
    @ParentCommand
    @SuppressWarnings("NullAway.Init") // set by picocli before call()
    private SkepCommand skep;

    @Parameters(paramLabel = "ID", description = "The lock ID, as printed by skep lock show.")
    @SuppressWarnings("NullAway.Init") // required, so picocli sets it before call()
    private String id;

    @Option(names = "--force", description = "Skip interactive approval.")
    private boolean forced;

    @Mixin
    private final VariableOptions variables = new VariableOptions();

    @Override
    public Integer call() {
        Leases leases =
                BackendConfig.here(skep, variables.given(skep.directory())).store().leases();
        Optional<ServerLock> server = leases.serverLock();
        if (server.filter(lock -> lock.id().equals(id)).isPresent()) {
            return releaseServerLock(leases, server.get());
        }
        Optional<LockHolder> held =
                leases.holder().filter(holding -> holding.record().id().equals(id));
        if (held.isEmpty() && server.isPresent()) {
            throw new UserError(
                    "No lock has the ID " + id + ". The server holds a lock: " + server.get() + ". To release it, run: "
                            + skep.typed() + " force-unlock " + server.get().id());
        }
        if (held.isPresent()) {
            String warning = leases.health(held.get()) == LockHolder.Health.AT_WORK
                    ? " It was heard of a moment ago: if it is still at work, two runs will change the same hosts."
                    : "";
            if (!confirmed("The lock is held: " + held.get().record() + "." + warning)) {
                return ExitCode.FAILED.number();
            }
        }
        LockHolder broken = leases.force(id);
        skep.around().out().println("Broke the lock that was held: " + broken.record() + ".");
        return ExitCode.SUCCESS.number();
    }

    private int releaseServerLock(Leases leases, ServerLock lock) {
        if (!confirmed(
                "The server holds a lock: " + lock + ". If that run is still writing, the state can be damaged.")) {
            return ExitCode.FAILED.number();
        }
        leases.force(lock);
        if (leases.serverLock().filter(lock::equals).isPresent()) {
            throw new UserError("The server did not release its lock: " + lock + ". Remove the lock on the server.");
        }
        skep.around().out().println("Released the server's lock: " + lock + ".");
        return ExitCode.SUCCESS.number();
    }

    private boolean confirmed(String situation) {
        if (forced
                || ConfirmationPrompt.yes(skep.around(), situation + "\nShall skep break it?")
                        .agrees("skep force-unlock -force " + id)) {
            return true;
        }
        skep.around().out().println("Nothing was done.");
        return false;
    }
}
