package io.skep.cli.command.operate;

import io.skep.cli.operation.SwarmOperationRunner;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.SessionOptions;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.swarm.manager.Autolock;
import io.skep.swarm.recovery.ManagerUnlocker;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * Implements {@code skep swarm unlock}, which unlocks autolocked managers with a key that the user saved. It is needed
 * when no unlocked manager is left to provide the key.
 */
@Command(
        name = "unlock",
        description = {"Unlock autolocked managers with SKEP_UNLOCK_KEY.", "Needed only when all managers are locked."},
        footer = "  skep swarm unlock")
public final class SwarmUnlockCommand implements Callable<Integer> {
    private static final String KEY_VARIABLE = Autolock.KEY_VARIABLE;

    @Mixin
    private final SessionOptions options = new SessionOptions();

    @Override
    public Integer call() throws Exception {
        return options.run(session ->
                session.withTopology((_, loaded) -> unlock(session, new SwarmOperationRunner(session, loaded))));
    }

    private static ExitCode unlock(CommandSession session, SwarmOperationRunner runner) throws InterruptedException {
        Optional<State> state = runner.loadState();
        if (state.isEmpty()) {
            return ExitCode.FAILED;
        }
        ManagerUnlocker.UnlockResult result = ManagerUnlocker.unlockAll(
                runner.hostAccess(state.get()),
                manager -> requireKey(session, manager),
                manager -> runner.print("Unlocked " + manager.label() + "."));
        if (!result.failures().isEmpty()) {
            runner.refuse("Some managers could not be unlocked: " + String.join("; ", result.failures()));
            return ExitCode.FAILED;
        }
        runner.print(
                result.unlockedCount() == 0
                        ? "No manager is locked. There is nothing to do."
                        : "Run `" + session.skep().invocation() + " status` to check the health of the swarm.");
        return ExitCode.SUCCESS;
    }

    private static String requireKey(CommandSession session, Address manager) {
        String key = session.skep().environment().getOrDefault(KEY_VARIABLE, "");
        if (key.isBlank()) {
            throw new UserError(manager.label() + " is locked, and " + KEY_VARIABLE
                    + " is not set. Set it to the key that `docker swarm unlock-key`"
                    + " printed while a manager was unlocked, then run `"
                    + session.skep().invocation() + " swarm unlock` again.");
        }
        return key.strip();
    }
}
