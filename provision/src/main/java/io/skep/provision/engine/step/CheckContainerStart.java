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
 * Waits for the engine of a rebooted host and starts a test container on it.
 *
 * @param address the node, which must not accept tasks until the check passes. The check is one of the node's steps, so
 *     it is repeated until then.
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
        return "Check that " + address.label() + " can start containers";
    }

    @Override
    public boolean interruptible() {
        return true;
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        verify(EngineHost.of(world, address.as(EngineType.KIND)), "the host was rebooted");
        return Entries.NONE;
    }

    /**
     * Waits for the engine and fails if it cannot start a container.
     *
     * @param event what happened to the host, as a clause for messages
     */
    static void verify(EngineHost host, String event) throws RemoteException, InterruptedException {
        awaitEngine(host, event);
        Optional<String> failure = ContainerCheck.failure(host, List.of());
        if (failure.isPresent()) {
            throw new UserError(host.name() + ": Docker Engine cannot start containers after " + event + ": " + failure.get() + ". Fix the host, then run `skep apply`");
        }
    }

    private static void awaitEngine(EngineHost host, String event) throws RemoteException, InterruptedException {
        Backoff backoff = host.world().backoff(LIMIT, PAUSE);
        for (Optional<String> why = away(host); why.isPresent(); why = away(host)) {
            if (!backoff.awaitNext()) {
                throw new RemoteException(
                        host.name() + " is still unavailable " + LIMIT.toMinutes() + " minutes after " + event + ": " + why.get() + ". Check its console, then run `skep apply`",
                        false);
            }
        }
    }

    /**
     * Returns why the host is unavailable, or empty if its engine is running. Any error counts, because a host that is
     * shutting down or booting can fail in many ways.
     */
    private static Optional<String> away(EngineHost host) throws InterruptedException {
        try {
            if (host.connection().download(SystemPatches.REBOOTING).isPresent()) {
                return Optional.of("it did not shut down");
            }
            return host.status().works() ? Optional.empty() : Optional.of("its engine is not running");
        } catch (RemoteException | UserError refused) {
            return Optional.of(String.valueOf(refused.getMessage()));
        }
    }
}
