package io.skep.cli.session;

import io.skep.plans.core.state.StateLock;
import io.skep.plans.core.state.StateStore;
import io.skep.plans.failure.UserError;
import java.time.Duration;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** The options that control state locking. */
public final class LockOptions {
    private static final Pattern DURATION = Pattern.compile("(\\d{1,6}h)?(\\d{1,9}m)?(\\d{1,9}s)?");

    @Option(
            names = "--lock",
            arity = "0..1",
            defaultValue = "true",
            fallbackValue = "true",
            paramLabel = "true|false",
            description = "Whether to lock the state. Use false only if no other run can be using it.")
    private boolean lock;

    @Option(
            names = "--lock-timeout",
            defaultValue = "0s",
            paramLabel = "DURATION",
            description = "How long to wait for the lock, such as 30s or 5m. Default: do not wait.")
    private String timeout = "0s";

    public boolean isLockEnabled() {
        return lock;
    }

    public Duration timeout() {
        if (timeout.isEmpty() || !DURATION.matcher(timeout).matches()) {
            throw new UserError(
                    "Invalid value -lock-timeout=" + timeout + ": expected a duration such as 30s, 5m or 1h30m.");
        }
        return Duration.parse("PT" + timeout);
    }

    /** Acquires the state lock, unless locking is disabled with {@code -lock=false}. */
    public StateLock acquire(StateStore store, String operation) throws InterruptedException {
        Duration lockTimeout = timeout();
        return lock ? store.lock(operation, lockTimeout) : () -> {};
    }
}
