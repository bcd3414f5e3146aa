package io.skep.plans.core.store;

import io.skep.plans.core.state.LockRecord;
import java.util.Optional;

/**
 * A lock that the backend's server implements, such as that of Terraform's HTTP protocol. It is separate from the state
 * lock in {@link Leases}. skep holds it for one write only, so a lock that persists is stale.
 *
 * @param id the argument for {@code skep force-unlock}
 * @param process the skep process that acquired it; empty if another program did, or if the server does not report it
 */
public record ServerLock(String id, String operation, String user, String since, Optional<ProcessIdentity> process) {

    /** Returns whether the process that acquired this lock has provably ended. */
    public boolean isHolderDead() {
        return process.filter(ProcessIdentity.current()::isKnownDead).isPresent();
    }

    /** Returns whether the holder of a lease acquired this lock. */
    public boolean belongsTo(LockRecord lease) {
        return process.filter(holder -> holder.holds(lease)).isPresent();
    }

    @Override
    public String toString() {
        return operation + " by " + user
                + process.map(holder -> " on " + holder.machineName() + ", process " + holder.pid())
                        .orElse("") + ", since " + since;
    }
}
