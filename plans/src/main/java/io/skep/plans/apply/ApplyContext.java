package io.skep.plans.apply;

import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.RetryPolicy;
import io.skep.plans.text.value.Value.Entries;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/** The world one may change: what steps get while a plan is applied. Safe for use by several threads at once. */
public interface ApplyContext extends ReadContext {

    /** A host to act on, by the address of kind {@code host}; waits for a host that is still booting. */
    Connection connect(Address host) throws RemoteException, InterruptedException;

    /** The same entries with every later and secret value replaced by what it is now. */
    Entries resolve(Entries entries);

    /** The same entries with every later value replaced by what it is now; secrets stay secrets. */
    Entries known(Entries entries);

    /** A secret that was given in a variable of the environment, without the blanks around it; empty where none was. It is shown nowhere after this. */
    default Optional<String> secret(String variable) {
        return Optional.empty();
    }

    /** An id of the running step that is the same when it is run again after a crash; for detached commands. */
    String stepId();

    /** Tells the user a line of what happens; must hold no secret. */
    void say(String line);

    /** Waits, or ends early with an exception when the run is broken off. */
    void pause(Duration duration) throws InterruptedException;

    /** Starts a series of attempts on this run's clock. */
    default Backoff backoff(Duration timeout, Duration delay) {
        return RetryPolicy.ofTimeout(timeout, delay).start(this::now, this::pause);
    }

    /**
     * Polls until the probe has a result, ignoring retryable errors.
     *
     * @param failure names the host and what did not happen; on timeout it is reported with the last attempt's error
     */
    default <T> T poll(Duration timeout, String failure, RetryPolicy.Probe<Optional<T>, RemoteException> probe)
            throws RemoteException, InterruptedException {
        Backoff backoff = backoff(timeout, Duration.ofMillis(700));
        RemoteException lastError;
        do {
            lastError = null;
            try {
                Optional<T> result = probe.run();
                if (result.isPresent()) {
                    return result.get();
                }
            } catch (RemoteException error) {
                if (!error.retryable()) {
                    throw error;
                }
                lastError = error;
            }
        } while (backoff.awaitNext());
        String timedOut = failure + " within " + timeout.toSeconds() + " s";
        if (lastError == null) {
            throw new RemoteException(timedOut, true);
        }
        String reason = Objects.requireNonNullElse(
                lastError.getMessage(), lastError.getClass().getSimpleName());
        throw new RemoteException(timedOut + ": " + reason, true, lastError);
    }
}
