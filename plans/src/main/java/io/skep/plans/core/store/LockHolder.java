package io.skep.plans.core.store;

import io.skep.plans.core.state.LockRecord;
import java.time.Duration;
import java.time.Instant;

/**
 * The current or most recent holder of a state lock.
 *
 * @param lastHeartbeat the time of its last heartbeat
 * @param released whether it has released the lock
 */
public record LockHolder(LockRecord record, Instant lastHeartbeat, boolean released) {

    /** The health of a holder, as far as this machine can determine it. */
    public enum Health {
        /** Its last heartbeat is within the lease, and its process is not known to have ended. */
        AT_WORK,
        /** Its lease has expired. The process may only be suspended. */
        SILENT,
        /** Its process has ended. */
        DEAD
    }

    /** Returns the health of the holder at the given time, as seen by the given process. */
    public Health health(ProcessIdentity observer, Instant now) {
        if (observer.isKnownDead(record)) {
            return Health.DEAD;
        }
        return timeSinceHeartbeat(now).compareTo(record.leaseDuration()) > 0 ? Health.SILENT : Health.AT_WORK;
    }

    /** Returns the time since the last heartbeat. */
    public Duration timeSinceHeartbeat(Instant now) {
        return Duration.between(lastHeartbeat, now);
    }
}
