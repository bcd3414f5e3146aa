package io.skep.swarm.volume.copy;

import static io.skep.plans.warning.ProgressWarnings.WORKLOAD_DISRUPTED;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.effect.Effect;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.ConvergenceException;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.schedule.BackupRepository;
import io.skep.plans.schedule.BackupSpec;
import io.skep.plans.schedule.RestoredSnapshot;
import io.skep.plans.schedule.SeriesEnd;
import io.skep.plans.schedule.Snapshot;
import io.skep.plans.schedule.SnapshotListing;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.service.supply.ImageDelivery;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Restores a snapshot beside a volume, and only then stops the services and puts it in the volume's place. What the volume held is
 * kept as an old copy.
 *
 * @param backup the spec of the volume's backups
 * @param snapshot a snapshot's ID, or {@code latest}
 * @param purpose {@link #LOST} or {@link #IN_PLACE} to restore the volume itself. Any other value is the name of a new
 *     volume that gets the data instead, which this class calls a <em>drill</em>.
 */
public record RestoreVolume(Address address, Address host, Entries backup, String snapshot, String purpose)
        implements Step.OnResource {

    /**
     * The purpose that restores only if no host has the data. The parentheses keep it from being a
     * volume's name.
     */
    public static final String LOST = "(lost)";

    /** The purpose that replaces the data that the volume has now. */
    public static final String IN_PLACE = "(in place)";

    /**
     * An extra key in the backup spec: the names of the services not to wait for, because they may
     * be unable to start until they are updated.
     */
    public static final String UNAWAITED = "unawaited";

    /**
     * An extra key in the backup spec: whether to download a snapshot even if it seems too large
     * for the disk. A snapshot of sparse files needs less space than its size suggests.
     */
    public static final String SKIPS_SPACE_CHECK = "skips_space_check";

    /** An extra key in the backup spec, if it has a {@code load} command: the fields of a {@link LoadContainer}. */
    public static final String LOAD_CONTAINER = "load_container";

    @Override
    public String title() {
        return "Restore " + (snapshot.equals(Snapshot.LATEST) ? "the newest good snapshot" : "snapshot " + snapshot)
                + " of volume " + BackupSpec.of(backup).volume() + (isDrill() ? " as " + purpose : "") + " on "
                + host.label();
    }

    private boolean isDrill() {
        return !purpose.equals(LOST) && !purpose.equals(IN_PLACE);
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        return switch (purpose) {
            case LOST -> List.of(new Effect.InterruptsUsers(address));
            case IN_PLACE -> List.of(new Effect.InterruptsUsers(address), new Effect.ReplacesData(address));
            default -> List.of();
        };
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        String name = BackupSpec.of(backup).volume();
        VolumeCopy copy = VolumeCopy.on(context, host, isDrill() ? purpose : name);
        if (isDrill()) {
            requireAbsent(context, copy);
            download(context, copy, snapshots(context));
            copy.run(context, "publish");
            return Entries.NONE;
        }
        VolumeLocation location = VolumeLocation.find(context, address, name, host);
        if (purpose.equals(LOST)) {
            location = OldCopyReturn.of(backup)
                    .run(
                            context,
                            address,
                            copy,
                            location,
                            () -> snapshots(context).select(snapshot));
        }
        if (purpose.equals(LOST) && location.newest().isPresent()) {
            context.progress("volume " + name + " has its data, so nothing is restored");
            new VolumeMove(context, List.of(location), host).run(/* start= */ true, unawaited());
            return VolumeOutputs.toStored(context, copy, copy.read(context));
        }
        Snapshot restored = replace(context, copy, purpose.equals(LOST) ? location : location.requireKnown(name));
        VolumeCopy.Answer answer = copy.read(context);
        return new RestoredSnapshot(restored.id(), restored.time().getEpochSecond(), answer.series())
                .addTo(VolumeOutputs.toStored(context, copy, answer));
    }

    /** Fails if a restore into a new volume would find one in its place. */
    public static void requireAbsent(ReadContext context, VolumeCopy copy)
            throws RemoteException, InterruptedException {
        VolumeCopy.Answer existing = copy.read(context);
        if (existing.has("driver") || existing.generation() > 0) {
            throw new UserError(
                    copy.host().label() + " already has a volume named " + copy.name() + ".",
                    NextStep.manual("Choose another name."));
        }
    }

    /**
     * Downloads the snapshot, loads its dump, stops the services, swaps the data in, and waits until
     * the services run again. Returns the snapshot.
     */
    private Snapshot replace(ApplyContext context, VolumeCopy copy, VolumeLocation location)
            throws RemoteException, InterruptedException {
        VolumeOutputs stored = VolumeOutputs.of(context.outputs(address));
        VolumeGate gate =
                new VolumeGate(context, List.of(copy.name()), Math.max(location.generation(), stored.generation()));
        VolumeCopy.Answer present = copy.measure(context);
        gate.requireNoOtherUsers(copy, present);
        SnapshotListing listing = snapshots(context);
        List<Snapshot> snapshots = listing.own();
        Snapshot restored = download(context, copy, listing);
        if (BackupSpec.of(backup).loads(Optional.of(restored))) {
            load(context, copy, restored);
        }
        // Keep the snapshot's series (see Snapshot) only if this host's copy is already in that
        // series. Otherwise start a new series, because the host that had the data before may still
        // add snapshots to the old one.
        boolean isLost = location.newest().isEmpty() && stored.generation() > 0;
        // What this host has of a lost volume is a stranded copy.
        VolumeCopy.Answer replaced = isLost ? VolumeCopy.Answer.of(Stream.empty()) : present;
        boolean continues = replaced.generation() > 0 && replaced.series().equals(restored.series());
        try {
            gate.close(Stream.concat(Stream.of(copy), location.newest().stream())
                    .distinct()
                    .toList());
            long generation = gate.nextGeneration();
            long series = newSeries(generation, stored, replaced, snapshots);
            copy.run(context, "commit", generation, continues ? restored.series() : series);
        } catch (RemoteException | InterruptedException failure) {
            if (location.isActive()) {
                reopen(context, gate, copy, location.newest().orElseThrow());
            }
            throw failure;
        }
        gate.label(Optional.of(host), List.of(copy.name()));
        if (isLost) {
            endOf(stored.series(), restored, snapshots).record(context, BackupSpec.of(context.resolve(backup)), host);
        }
        VolumeMove.retire(context, location, host);
        try {
            gate.await(
                    gate.services().stream()
                            .filter(service -> !unawaited().contains(service.name()))
                            .toList(),
                    host);
        } catch (ConvergenceException failure) {
            List<NextStep> steps = new ArrayList<>(failure.nextSteps());
            steps.add(NextStep.manual(
                    "The restore need not be repeated. `skep volume list` shows the old copy with any former data."));
            throw new ConvergenceException(
                            "snapshot " + restored.id() + " is in place, but " + failure.getMessage(),
                            failure.outcome(),
                            failure.output())
                    .advising(steps);
        }
        return restored;
    }

    /** Replaces the downloaded files with what the backup's {@code load} command makes of them. */
    private void load(ApplyContext context, VolumeCopy copy, Snapshot downloaded)
            throws RemoteException, InterruptedException {
        LoadContainer container = LoadContainer.of(context.resolve(Values.entriesOf(backup, LOAD_CONTAINER)));
        List<String> command = BackupSpec.of(backup).load().orElseThrow();
        byte[] environment = container.environmentFile().getBytes(StandardCharsets.UTF_8);
        try {
            ImageDelivery.to(context, host.node(), new ImageName(container.image()), container.registryAuth());
            context.progress("loading the dump of snapshot " + downloaded.id());
            copy.run(context, copy.command("load", container.arguments(command)).withInput(environment), _ -> {});
        } catch (RemoteException failure) {
            copy.run(context, "close");
            throw failure.advising(
                    NextStep.manual("No service has started on the snapshot. Correct load in the backup block of "
                            + address + ". To see the snapshot's files, restore it with -to."));
        }
    }

    /**
     * Returns the end of the lost copy's series. A plan restores the snapshot that was the newest when it was made, so
     * any later one is stranded. A snapshot that the user has chosen says nothing about the later ones.
     */
    private SeriesEnd endOf(long series, Snapshot restored, List<Snapshot> snapshots) {
        Snapshot last =
                purpose.equals(LOST) ? restored : Snapshot.newestGood(snapshots).orElse(restored);
        boolean timerStops = backup.get(SeriesEnd.TIMER_STOPS).equals(Values.bool(true));
        return new SeriesEnd(series, last.time(), /* seals= */ !timerStops);
    }

    /**
     * Returns the number of a new series of snapshots for the restored data. It follows the
     * volume's current series. A volume that has never had data gets a first series.
     */
    private static long newSeries(
            long generation, VolumeOutputs stored, VolumeCopy.Answer present, List<Snapshot> snapshots) {
        if (stored.generation() == 0 && present.generation() == 0) {
            return Snapshot.firstSeries(generation, snapshots);
        }
        long current = present.generation() > 0 ? present.number("series") : stored.series();
        return Snapshot.nextSeries(current, snapshots);
    }

    private List<String> unawaited() {
        return Values.textsOf(backup, UNAWAITED);
    }

    /**
     * Lets the services run again after a failed restore. They get their previous data, unless the
     * snapshot has already replaced it.
     *
     * @param copy the copy into which the snapshot was downloaded
     * @param former the copy that the services used before the restore
     */
    static void reopen(ApplyContext context, VolumeGate gate, VolumeCopy copy, VolumeCopy former)
            throws InterruptedException {
        try {
            copy.run(context, "close");
            gate.open(List.of(former));
            context.note("the services of " + former + " can run again");
        } catch (RemoteException e) {
            context.warnNow(
                    WORKLOAD_DISRUPTED,
                    "the services of " + former + " stay down until the next apply: " + FailureMessage.of(e));
        }
    }

    private SnapshotListing snapshots(ApplyContext context) throws RemoteException, InterruptedException {
        return VolumeOutputs.of(context.outputs(address))
                .judge(BackupRepository.on(context, BackupSpec.of(context.resolve(backup)), host)
                        .snapshots(context)
                        .orElse(SnapshotListing.NONE));
    }

    private Snapshot download(ApplyContext context, VolumeCopy copy, SnapshotListing snapshots)
            throws RemoteException, InterruptedException {
        BackupSpec spec = BackupSpec.of(context.resolve(backup));
        NextStep list = NextStep.skep("volume", "snapshots", spec.volume());
        Snapshot chosen = snapshots
                .select(snapshot)
                .orElseThrow(() -> new RemoteException(
                                host.label() + " finds no "
                                        + (snapshot.equals(Snapshot.LATEST) ? "good snapshot" : "snapshot " + snapshot)
                                        + " of volume " + spec.volume(),
                                /* retryable= */ false)
                        .advising(list));
        // A plan that could not read the repository has not seen this snapshot.
        if (!isDrill() && spec.lacksLoad(Optional.of(chosen))) {
            throw new RemoteException(
                            "the backup of volume " + spec.volume() + " " + spec.describeLackOfLoad(),
                            /* retryable= */ false)
                    .advising(NextStep.manual(spec.loadAdvice()));
        }
        byte[] exports = spec.exports(context.ownership().topology()).getBytes(StandardCharsets.UTF_8);
        if (!backup.get(SKIPS_SPACE_CHECK).equals(Values.bool(true))) {
            requireSpace(
                    copy.run(context, copy.command("size", List.of(chosen.id())).withInput(exports), _ -> {}),
                    chosen,
                    copy);
        }
        try {
            copy.run(context, copy.command("restore", List.of(chosen.id())).withInput(exports), _ -> {});
        } catch (RemoteException failure) {
            copy.run(context, "close");
            throw failure.advising(
                    String.valueOf(failure.getMessage()).contains("security.selinux")
                            ? NextStep.manual(
                                    "restic 0.17 cannot restore this snapshot under SELinux. Install 0.18 or later.")
                            : list);
        }
        return chosen;
    }

    private static void requireSpace(VolumeCopy.Answer sizes, Snapshot chosen, VolumeCopy copy) throws RemoteException {
        if (sizes.size() > sizes.number("free")) {
            throw new RemoteException(
                            "snapshot " + chosen.id() + " needs " + Wording.bytes(sizes.size()) + " in " + copy.root()
                                    + ", and "
                                    + copy.host().label() + " has " + Wording.bytes(sizes.number("free"))
                                    + " free. Nothing was downloaded",
                            /* retryable= */ false)
                    .advising(NextStep.manual("Free " + Wording.bytes(sizes.size() - sizes.number("free"))
                            + " or more there. `skep volume list` shows the old copies. If the files are sparse, and so take less,"
                            + " run `skep volume restore` with -skip-preflight."));
        }
    }
}
