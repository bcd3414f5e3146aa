package io.skep.provision.engine.step;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.TimeLimits;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.daemon.ContainerCheck;
import io.skep.provision.engine.daemon.EngineHost;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Waits for the engine of a rebooted host and starts a test container on it.
 *
 * @param address the swarm node, which must not accept tasks until the check passes. The step belongs to the node, so
 *     every apply repeats it until it succeeds.
 */
public record CheckContainerStart(Address address) implements StepOnHost, Step.Harmless, Step.Interruptible {

    private static final Duration TIMEOUT = Duration.ofMinutes(15);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    @Override
    public String title() {
        return "Check that " + address.label() + " can start containers";
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        verify(EngineHost.of(context, address.engine()), "the host was rebooted");
        return Entries.NONE;
    }

    /**
     * Waits for the engine and fails if it cannot start a container.
     *
     * @param event what happened to the host, as a clause for messages
     */
    static void verify(EngineHost host, String event) throws RemoteException, InterruptedException {
        awaitBoot(host, event, /* hasEngine= */ true);
        Optional<String> failure = ContainerCheck.findFailure(host, List.of());
        if (failure.isPresent()) {
            throw new UserError(
                    host.name() + ": Docker Engine cannot start containers after " + event + ": " + failure.get(),
                    NextStep.manual("Fix " + host.name() + "."));
        }
    }

    /**
     * Waits until a rebooted host is back.
     *
     * @param event what happened to the host, as a clause for messages
     * @param hasEngine whether to wait for the host's engine too
     */
    static void awaitBoot(EngineHost host, String event, boolean hasEngine)
            throws RemoteException, InterruptedException {
        Backoff backoff = host.context().backoff(TIMEOUT, POLL_INTERVAL);
        for (Optional<String> reason = unavailableReason(host, hasEngine);
                reason.isPresent();
                reason = unavailableReason(host, hasEngine)) {
            if (!backoff.awaitNext()) {
                throw new RemoteException(
                                host.name() + " is still unavailable "
                                        + TimeLimits.scale(TIMEOUT).toMinutes() + " minutes after " + event + " "
                                        + TimeLimits.HINT + ": " + reason.get(),
                                /* retryable= */ false)
                        .advising(NextStep.manual("Check the console of " + host.name() + "."));
            }
        }
    }

    /** Waits until the engine of a host that has booted responds, and returns false if it does not in time. */
    static boolean awaitEngine(EngineHost host, Duration timeout) throws InterruptedException {
        Backoff backoff = host.context().backoff(timeout, POLL_INTERVAL);
        while (unavailableReason(host, /* hasEngine= */ true).isPresent()) {
            if (!backoff.awaitNext()) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns why the host is unavailable, or empty if its engine is running. Any error counts, because a host that is
     * shutting down or booting can fail in many ways.
     */
    private static Optional<String> unavailableReason(EngineHost host, boolean hasEngine) throws InterruptedException {
        try {
            if (host.connection().download(SystemPatches.REBOOT_MARKER).isPresent()) {
                return Optional.of("it did not shut down");
            }
            return !hasEngine || host.readStatus().isOperational()
                    ? Optional.empty()
                    : Optional.of("its engine is not running");
        } catch (RemoteException | UserError e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}
