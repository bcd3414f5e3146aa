package io.skep.plans.core.store;

import io.skep.plans.core.state.LockRecord;
import java.time.Duration;
import java.time.Instant;

/**
 * The current or most recent holder of a state lock.
 *
 * @param heard the time of its last heartbeat
 * @param free whether it has released the lock
 */
public record LockHolder(LockRecord record, Instant heard, boolean free) {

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
    public Health health(ProcessIdentity here, Instant now) {
        if (here.knowsDead(record)) {
            return Health.DEAD;
        }
        return silence(now).compareTo(record.leaseLength()) > 0 ? Health.SILENT : Health.AT_WORK;
    }

    /** Returns the time since the last heartbeat. */
    public Duration silence(Instant now) {
        return Duration.between(heard, now);
    }
}
