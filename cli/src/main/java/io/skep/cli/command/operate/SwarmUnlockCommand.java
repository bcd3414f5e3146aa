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
    private static final String KEY = Autolock.VARIABLE;

    @Mixin
    private final SessionOptions options = new SessionOptions();

    @Override
    public Integer call() throws Exception {
        return options.doing(work -> work.withTopology((_, project) -> unlock(work, new SwarmOperationRunner(work, project))));
    }

    private static ExitCode unlock(CommandSession work, SwarmOperationRunner operating) throws InterruptedException {
        Optional<State> state = operating.state();
        if (state.isEmpty()) {
            return ExitCode.FAILED;
        }
        ManagerUnlocker.UnlockResult result = ManagerUnlocker.unlockAll(
                operating.reach(state.get()),
                manager -> key(work, manager),
                manager -> operating.say(manager.label() + " is unlocked."));
        if (!result.failures().isEmpty()) {
            operating.refuse("Some managers could not be unlocked: " + String.join("; ", result.failures()));
            return ExitCode.FAILED;
        }
        operating.say(
                result.unlocked() == 0
                        ? "No manager is locked. There is nothing to do."
                        : "Run `" + work.skep().typed() + " status` to check the health of the swarm.");
        return ExitCode.SUCCESS;
    }

    private static String key(CommandSession work, Address manager) {
        String key = work.skep().environment().getOrDefault(KEY, "");
        if (key.isBlank()) {
            throw new UserError(
                    manager.label() + " is locked, and " + KEY + " is not set. Set it to the key that `docker swarm unlock-key`" + " printed while a manager was unlocked, then run `" + work.skep().typed() + " swarm unlock` again.");
        }
        return key.strip();
    }
}
