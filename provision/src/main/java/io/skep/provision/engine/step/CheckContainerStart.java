package io.skep.provision.engine.step;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.retry.Backoff;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.EngineType;
import io.skep.provision.engine.daemon.ContainerCheck;
import io.skep.provision.engine.daemon.EngineHost;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Waits for the engine of a host that was rebooted, and starts a container on it.
 *
 * @param address the node that must not take tasks again before that. As one of the node's steps, the check is repeated until it has passed.
 */
public record CheckContainerStart(Address address) implements Step {

    private static final Duration LIMIT = Duration.ofMinutes(15);
    private static final Duration PAUSE = Duration.ofSeconds(2);

    @Override
    public Address target() {
        return address.as("host");
    }

    @Override
    public String title() {
        return "Check that " + address.label() + " starts containers";
    }

    @Override
    public boolean interruptible() {
        return true;
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        verify(EngineHost.of(world, address.as(EngineType.KIND)), "it was restarted");
        return Entries.NONE;
    }

    /** @param event what happened to the host, as a clause for messages */
    static void verify(EngineHost host, String event) throws RemoteException, InterruptedException {
        awaitEngine(host, event);
        Optional<String> failure = ContainerCheck.failure(host, List.of());
        if (failure.isPresent()) {
            throw new UserError(host.name() + ": Docker Engine starts no container since " + event + ": "
                    + failure.get() + ". Fix the host, then run skep apply");
        }
    }

    private static void awaitEngine(EngineHost host, String event) throws RemoteException, InterruptedException {
        Backoff backoff = host.world().backoff(LIMIT, PAUSE);
        for (Optional<String> why = away(host); why.isPresent(); why = away(host)) {
            if (!backoff.awaitNext()) {
                throw new RemoteException(
                        host.name() + " is not back " + LIMIT.toMinutes()
                                + " minutes after " + event + ": " + why.get()
                                + ". Look at its console, and run skep apply",
                        false);
            }
        }
    }

    /** Why it is not back; a system on its way down or up may refuse in any manner. */
    private static Optional<String> away(EngineHost host) throws InterruptedException {
        try {
            if (host.connection().download(SystemPatches.REBOOTING).isPresent()) {
                return Optional.of("it did not shut down");
            }
            return host.status().works() ? Optional.empty() : Optional.of("its engine does not run");
        } catch (RemoteException | UserError refused) {
            return Optional.of(String.valueOf(refused.getMessage()));
        }
    }
}
