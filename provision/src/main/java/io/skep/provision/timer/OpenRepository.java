package io.skep.provision.timer;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schedule.BackupRepository;
import io.skep.plans.schedule.BackupSpec;
import io.skep.plans.schedule.RestoredSnapshot;
import io.skep.plans.schedule.SeriesEnd;
import io.skep.plans.schedule.Snapshot;
import io.skep.plans.schedule.SnapshotListing;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.resource.OnHostType;
import java.util.List;
import java.util.Optional;

/**
 * Checks that a host can open a volume's backup repository, before the credentials are stored on
 * the host. Initializes the repository if it does not exist. The volume's newest good snapshot, if
 * any, is recorded as the host's last good backup.
 *
 * @param isNew whether this is the first apply of the volume's backups
 */
record OpenRepository(Address address, Entries spec, boolean isNew) implements Step.Harmless {

    /**
     * Returns the same target for all volumes, so that these steps run one at a time. Two hosts
     * that initialize one repository at once would corrupt it.
     */
    @Override
    public Address target() {
        return Address.of(Kinds.BACKUP, "repositories");
    }

    @Override
    public String title() {
        return "Open the backup repository of volume " + BackupSpec.of(spec).volume();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        BackupSpec backup = BackupSpec.of(context.resolve(spec));
        Address host = OnHostType.hostOf(address, spec);
        Connection connection = context.connect(host);
        BackupRepository repository = BackupRepository.on(context, backup, host);
        Optional<List<Snapshot>> snapshots = repository.snapshots(context).map(SnapshotListing::own);
        if (snapshots.isEmpty()) {
            repository.requireSuccess(connection.run(repository.initCommand()));
            context.note("initialized the repository of volume " + backup.volume()
                    + ". Keep its password safe: no backup can be read without it");
        }
        Optional<RestoredSnapshot> restored = RestoredSnapshot.in(context.outputs(address.as(Kinds.VOLUME)));
        finishInterruptedRestore(context, backup, snapshots.orElse(List.of()), restored);
        Command seed = BackupRecord.seedCommand(backup.volume(), snapshots.orElse(List.of()), restored);
        String series =
                TimerCommands.output(connection.run(seed), host, "change").strip();
        if (isNew
                && snapshots.orElse(List.of()).stream()
                        .anyMatch(each -> each.isGood() && !each.series().equals(series))) {
            context.note("the repository has snapshots of an earlier volume " + backup.volume()
                    + ", which stay. To list them, run: skep volume snapshots " + backup.volume());
        }
        return Entries.NONE;
    }

    /**
     * Ends the series from which the volume was restored, if the restore was interrupted before it could do that. The
     * outputs then lack the restored snapshot, and the newest good one is still of an earlier series.
     */
    private void finishInterruptedRestore(
            ApplyContext context, BackupSpec backup, List<Snapshot> snapshots, Optional<RestoredSnapshot> restored)
            throws RemoteException, InterruptedException {
        long series = Values.longOf(context.outputs(address.as(Kinds.VOLUME)), "series")
                .orElse(0L);
        boolean wasCompleted = restored.map(RestoredSnapshot::series).equals(Optional.of(Long.toString(series)));
        Optional<Snapshot> last = Snapshot.newestGood(snapshots).filter(newest -> newest.precedes(series));
        if (!wasCompleted && last.isPresent()) {
            new SeriesEnd(last.get().rank(), last.get().time(), /* seals= */ false)
                    .record(context, backup, OnHostType.hostOf(address, spec));
        }
    }
}
