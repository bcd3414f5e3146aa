package io.skep.cli.health.outage;

import io.skep.plans.resource.Address;
import io.skep.plans.schedule.BackupSpec;
import java.util.Optional;

/**
 * A declared volume, with what its repository holds.
 *
 * @param host the host that has the data
 * @param backup without its secrets; empty if the volume has no backups
 * @param newest empty if the volume has no backups, or its host answers
 */
public record StoredVolume(
        Address address, String name, Address host, Optional<BackupSpec> backup, Optional<NewestSnapshot> newest) {

    /** Returns whether it is certain that nothing can be restored without the host. */
    boolean hasNoOtherCopy() {
        return newest.map(
                        found -> found instanceof NewestSnapshot.NoneGood || found instanceof NewestSnapshot.OnSameHost)
                .orElse(backup.isEmpty());
    }
}
