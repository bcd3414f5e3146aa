package io.skep.plans.core.state;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Duration;
import java.time.Instant;

/**
 * Describes the holder of a state lock. It is stored unencrypted beside the state, for users and for other skep
 * processes.
 *
 * @param format the format version of this record
 * @param id a UUID that identifies this acquisition, for {@code skep force-unlock}
 * @param token the fencing token, which increases with every acquisition; the holder of an older token may no longer
 *     write
 * @param operation the operation that holds the lock, such as {@code apply}
 * @param machine the machine ID, or the host name if there is none
 * @param boot the machine's boot ID and the holder's PID namespace; empty if unknown
 * @param started the start time of the process as the system reports it, in epoch milliseconds; 0 if unknown
 * @param since when the lock was acquired
 * @param leaseMillis how long after its last heartbeat the holder may be presumed dead
 * @param processLockNumber the number of the associated process lock, which increases when the lock is force-unlocked
 */
public record LockRecord(
        int format,
        String id,
        long token,
        String operation,
        String user,
        String machineName,
        String machine,
        String boot,
        long pid,
        long started,
        Instant since,
        long leaseMillis,
        @JsonProperty("gate") long processLockNumber) {

    /** The format version that skep writes. */
    public static final int FORMAT = 1;

    /** Returns how long the lock stays valid without a heartbeat. */
    public Duration leaseDuration() {
        return Duration.ofMillis(leaseMillis);
    }

    /** Describes the holder, such as {@code apply by ann on hive, process 4711, since 2026-01-01T00:00:00Z}. */
    @Override
    public String toString() {
        return operation + " by " + user + " on " + machineName + ", process " + pid + ", since " + since;
    }
}
