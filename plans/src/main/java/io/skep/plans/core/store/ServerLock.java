package io.skep.plans.core.store;

import io.skep.plans.core.state.LockRecord;
import java.util.Optional;

/**
 * A lock of the backend's server, as opposed to skep's own lease. skep holds it for one write, so one that stays is stale.
 *
 * @param id what {@code skep force-unlock} takes
 * @param process the skep process that took it; empty if another program did, or if the server does not report it
 */
public record ServerLock(String id, String operation, String user, String since, Optional<ProcessIdentity> process) {

    /** Returns whether the process that took it has provably ended. */
    public boolean holderIsDead() {
        return process.filter(ProcessIdentity.now()::knowsDead).isPresent();
    }

    /** Returns whether the holder of a lease took it. */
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
