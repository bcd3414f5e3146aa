package io.skep.cli.command.operate;

import io.skep.cli.operation.SwarmOperationRunner;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.SessionOptions;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.refresh.HostAccess;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.swarm.manager.Autolock;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.recovery.ManagerUnlocker;
import io.skep.swarm.recovery.ManagerUnlocker.Outcome;
import java.util.ArrayList;
import java.util.List;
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
        // After a power cut, hosts may have other addresses than the state has.
        HostAccess hosts = runner.hostAccess(runner.refresh(state.get()));
        List<Outcome> outcomes = ManagerUnlocker.unlockAll(hosts, manager -> requireKey(session, manager));
        List<String> failures = new ArrayList<>();
        for (Outcome outcome : outcomes) {
            switch (outcome) {
                case Outcome.NotLocked() -> {}
                case Outcome.Unlocked(Address manager) -> runner.print("Unlocked " + manager.label() + ".");
                case Outcome.Failed(String message) -> failures.add(message);
            }
        }
        if (!failures.isEmpty()) {
            runner.refuse(
                    "Some managers could not be unlocked: " + String.join("; ", failures),
                    nextSteps(hosts.readContext()));
            return ExitCode.FAILED;
        }
        runner.print(
                outcomes.stream().noneMatch(Outcome.Unlocked.class::isInstance)
                        ? "No manager is locked. There is nothing to do."
                        : "Run `" + session.skep().invocation() + " status` to check the health of the swarm.");
        return ExitCode.SUCCESS;
    }

    /** Once the swarm has a leader, apply takes care of the remaining managers. */
    private static List<NextStep> nextSteps(ReadContext context) throws InterruptedException {
        return Managers.find(context) instanceof Managers.SearchResult.Unavailable unavailable
                ? unavailable.nextSteps()
                : List.of(NextStep.skep("apply"));
    }

    private static String requireKey(CommandSession session, Address manager) {
        String key = session.skep().environment().getOrDefault(KEY_VARIABLE, "");
        if (key.isBlank()) {
            throw new UserError(
                    manager.label() + " is locked, and " + KEY_VARIABLE + " is not set.", Autolock.UNLOCK_STEPS);
        }
        return key.strip();
    }
}
