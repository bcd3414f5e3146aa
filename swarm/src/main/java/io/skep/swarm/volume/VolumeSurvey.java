package io.skep.swarm.volume;

import static io.skep.plans.warning.ProgressWarnings.CHECK_SKIPPED;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.core.survey.Survey;
import io.skep.plans.core.survey.SurveyScope;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.schedule.BackupRepository;
import io.skep.plans.schedule.BackupSpec;
import io.skep.plans.schedule.Snapshot;
import io.skep.plans.schedule.SnapshotListing;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.impact.HostSurvey;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.mount.LocalVolumeSpec.Status;
import io.skep.swarm.volume.copy.VolumeCopy;
import io.skep.swarm.volume.copy.VolumeSnapshots;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a plan needs to know about the declared volumes that it changes.
 *
 * @param hosts what each host that responded has under a volume's name, by that name
 * @param snapshots the snapshots of each lost or new volume whose repository could be read
 * @param failures why the repository of such a volume could not be read
 */
public record VolumeSurvey(
        Map<String, SortedMap<Address, VolumeCopy.Answer>> hosts,
        Map<Address, SnapshotListing> snapshots,
        Map<Address, String> failures,
        String topology,
        Instant time) {
    public static final Survey<?> SURVEY = Survey.ofChanges(VolumeSurvey.class, VolumeSurvey::read);

    private static final VolumeSurvey NONE = new VolumeSurvey(Map.of(), Map.of(), Map.of(), "", Instant.EPOCH);

    static VolumeSurvey of(PlanContext context) {
        return context.survey(VolumeSurvey.class).orElse(NONE);
    }

    private static Optional<VolumeSurvey> read(ReadContext context, SurveyScope scope, List<Change> changes)
            throws InterruptedException {
        VolumeSurvey survey = new VolumeSurvey(
                new HashMap<>(),
                new HashMap<>(),
                new HashMap<>(),
                context.ownership().topology(),
                context.now());
        for (Change change : changes) {
            Optional<LocalVolumeSpec> after = switch (change) {
                case Change.Create create
                when create.address().is(Kinds.VOLUME) -> LocalVolumeSpec.ifLocal(create.after());
                case Change.Update update
                when update.address().is(Kinds.VOLUME) -> LocalVolumeSpec.ifLocal(update.after());
                default -> Optional.empty();
            };
            if (after.isPresent()) {
                survey.measure(context, after.get().name(), scope.parallelism());
                survey.listSnapshots(context, change, scope);
            } else if (change instanceof Change.Replace replace
                    && replace.address().is(Kinds.VOLUME)
                    && context.observed(replace.address()) instanceof Observed.Present present) {
                // A lost volume that starts empty may have an old copy on another host.
                Optional<LocalVolumeSpec> lost = LocalVolumeSpec.ifLocal(present.values())
                        .filter(before ->
                                Set.of(Status.LOST, Status.UNREACHABLE).contains(before.status()));
                if (lost.isPresent()) {
                    survey.measure(context, lost.get().name(), scope.parallelism());
                }
            }
        }
        return survey.hosts.isEmpty() ? Optional.empty() : Optional.of(survey);
    }

    private void measure(ReadContext context, String name, int parallelism) throws InterruptedException {
        List<Address> running = HostSurvey.withEngines(context, List.of());
        SortedMap<Address, VolumeCopy.Answer> answers = new TreeMap<>();
        FanOut.map(running, parallelism, host -> measure(context, host, name)).forEach(found -> answers.putAll(found));
        hosts.put(name, answers);
    }

    private static Map<Address, VolumeCopy.Answer> measure(ReadContext context, Address host, String name)
            throws InterruptedException {
        try {
            return Map.of(host, VolumeCopy.on(context, host, name).measure(context));
        } catch (RemoteException e) {
            context.warnNow(
                    CHECK_SKIPPED,
                    "volume " + name + " was not looked for on " + host.label() + ": " + FailureMessage.of(e));
            return Map.of();
        }
    }

    /**
     * Lists the snapshots of a volume that has backups, unless a host has a complete copy and so
     * nothing is restored.
     */
    private void listSnapshots(ReadContext context, Change change, SurveyScope scope) throws InterruptedException {
        Address volume = change.address();
        Entries backup = scope.desired().apply(Kinds.BACKUP).get(volume.as(Kinds.BACKUP));
        if (backup != null
                && !(context.observed(volume) instanceof Observed.Present present
                        && Set.of(Status.ACTIVE, Status.INACTIVE, Status.OUTDATED)
                                .contains(LocalVolumeSpec.of(present.values()).status()))) {
            try {
                boolean isOnHost = change instanceof Change.Update
                        && BackupRepository.isOnHost(
                                backup, scope.desired().apply(Kinds.MOUNT).values());
                snapshots.put(volume, VolumeSnapshots.list(context, volume, BackupSpec.of(backup), isOnHost));
            } catch (RemoteException e) {
                failures.put(volume, FailureMessage.of(e));
            }
        }
    }

    SortedMap<Address, VolumeCopy.Answer> of(String name) {
        return hosts.getOrDefault(name, Collections.emptySortedMap());
    }

    Optional<VolumeCopy.Answer> on(Address host, String name) {
        return Optional.ofNullable(of(name).get(host));
    }

    /** Returns a volume's snapshots, oldest first. */
    List<Snapshot> ownSnapshots(Address volume) {
        return snapshots.getOrDefault(volume, SnapshotListing.NONE).own();
    }

    List<SnapshotListing.Other> possiblyRenamed(Address volume, String name, List<String> declared) {
        return snapshots.getOrDefault(volume, SnapshotListing.NONE).possiblyRenamed(topology, name, declared);
    }

    /** Returns whether the plan has seen a snapshot with files, good or not. */
    boolean hasSnapshots(Address volume) {
        return ownSnapshots(volume).stream().anyMatch(Snapshot::hasFiles);
    }

    /** Returns the newest good snapshot. */
    Optional<Snapshot> newestSnapshot(Address volume) {
        return Snapshot.newestGood(ownSnapshots(volume));
    }
}
