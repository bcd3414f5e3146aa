package io.skep.cli.command.operate;

import io.skep.cli.operation.SwarmOperationRunner;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.SessionOptions;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.refresh.HostAccess;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineError;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.manager.Autolock;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Membership;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * Unlocks autolocked managers with a key that the user supplies, for when no unlocked manager is left to provide it.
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
        HostAccess reach = operating.reach(state.get());
        SortedSet<Address> managers = reach.window().having("node", "role", "manager");
        List<String> failed = new ArrayList<>();
        int unlocked = 0;
        for (Address manager : managers) {
            try {
                EngineApi engine = HostEngines.act(reach.connect(manager.as("host")), manager);
                if (Membership.of(engine).locked()) {
                    engine.post(ApiPath.to("/swarm/unlock"), EngineJson.object().put("UnlockKey", key(work, manager)));
                    operating.say("Unlocked " + manager.label() + ".");
                    unlocked++;
                }
            } catch (EngineError refused) {
                failed.add(manager.label() + " rejected the key in " + KEY + " (" + refused.words() + ")");
            } catch (RemoteException silent) {
                failed.add(String.valueOf(silent.getMessage()));
            }
        }
        if (!failed.isEmpty()) {
            operating.refuse("Some managers could not be unlocked: " + String.join("; ", failed));
            return ExitCode.FAILED;
        }
        operating.say(
                unlocked == 0
                        ? "No manager is locked. Nothing to do."
                        : "To check the swarm's health, run `" + work.skep().typed() + " status`.");
        return ExitCode.SUCCESS;
    }

    private static String key(CommandSession work, Address manager) {
        String key = work.skep().environment().getOrDefault(KEY, "");
        if (key.isBlank()) {
            throw new UserError(
                    manager.label() + " is locked, and " + KEY + " is not set. Set it to the key that `docker swarm unlock-key`" + " printed on an unlocked manager, then run `" + work.skep().typed() + " swarm unlock`.");
        }
        return key.strip();
    }
}
