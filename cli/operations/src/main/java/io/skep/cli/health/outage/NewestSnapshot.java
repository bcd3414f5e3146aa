package io.skep.cli.health.outage;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.schedule.BackupSpec;
import io.skep.plans.schedule.Snapshot;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.volume.copy.VolumeSnapshots;
import java.util.List;

/** What a volume's repository holds for a restore, as a manager reads it when the volume's host cannot tell. */
public sealed interface NewestSnapshot {

    /** The snapshot that a restore takes. */
    record Found(Snapshot snapshot) implements NewestSnapshot {}

    /** The repository has no good snapshot of the volume. */
    record NoneGood() implements NewestSnapshot {}

    /** The repository is a directory that only the volume's host has. */
    record OnSameHost(String path) implements NewestSnapshot {}

    /** This command was not given the repository's password, or another of its sensitive settings. */
    record CredentialsNotSet() implements NewestSnapshot {}

    record Unreadable(String reason) implements NewestSnapshot {}

    /**
     * Reads the repository. Does not fail if that is impossible.
     *
     * @param backup the spec of the volume's backups as the state has it, with only digests of its secrets
     */
    static NewestSnapshot read(ReadContext context, Address volume, Entries backup, DeferredValues values)
            throws InterruptedException {
        BackupSpec spec;
        try {
            spec = BackupSpec.of(values.reveal(backup));
        } catch (UserError _) {
            return new CredentialsNotSet();
        }
        try {
            List<Snapshot> snapshots =
                    VolumeSnapshots.list(context, volume, spec).own();
            return Snapshot.newestGood(snapshots)
                    .<NewestSnapshot>map(Found::new)
                    .orElseGet(NoneGood::new);
        } catch (RemoteException e) {
            String repository = BackupSpec.of(backup).repository().known().orElse("");
            return repository.startsWith("/")
                    ? new OnSameHost(repository)
                    : new Unreadable(String.valueOf(e.getMessage()));
        }
    }
}
