package io.skep.swarm.volume.backup;

import static io.skep.plans.warning.ProgressWarnings.CHECK_SKIPPED;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.core.survey.Forecast;
import io.skep.plans.core.survey.SurveyScope;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.PlanEffects;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.schedule.BackupSpec;
import io.skep.plans.schedule.Cron;
import io.skep.plans.schedule.Retention;
import io.skep.plans.schedule.Snapshot;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.volume.copy.VolumeOutputs;
import io.skep.swarm.volume.copy.VolumeSnapshots;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Works out which snapshots a shorter {@code keep} will remove, so that the plan can list them as
 * {@link DoomedSnapshots}. It reads a repository only if the plan shortens its backup's {@code keep}.
 */
public final class RetentionSurvey implements Forecast.Surveyed {

    @Override
    public Entries forecast(ReadContext context, SurveyScope scope, List<Change> changes, PlanEffects effects)
            throws InterruptedException {
        List<DoomedSnapshots> found = new ArrayList<>();
        for (Address backup : effects.subjects(Effect.ExpiresSnapshots.class)) {
            Entries after = scope.desired().apply(Kinds.BACKUP).get(backup);
            if (after != null && context.observed(backup) instanceof Observed.Present before) {
                try {
                    found.add(
                            read(context, backup, BackupSpec.of(before.values()).retention(), BackupSpec.of(after)));
                } catch (RemoteException e) {
                    context.warnNow(CHECK_SKIPPED, backup + ": " + FailureMessage.of(e));
                }
            }
        }
        return DoomedSnapshots.toStored(found);
    }

    /**
     * Compares what the next backup would remove under the old and the new {@code keep}. Only the volume's present
     * series counts, because {@code keep} leaves the snapshots of earlier volumes alone.
     */
    private static DoomedSnapshots read(ReadContext context, Address backup, Retention before, BackupSpec after)
            throws RemoteException, InterruptedException {
        Address volume = backup.as(Kinds.VOLUME);
        long series = VolumeOutputs.of(context.outputs(volume)).series();
        List<Snapshot> counted = VolumeSnapshots.list(context, volume, after).own().stream()
                .filter(snapshot -> snapshot.rank() == series)
                .toList();
        Instant next = Cron.parse(after.schedule(), after.timeZone()).next(context.now());
        Set<Snapshot> goingAnyway = Set.copyOf(before.removedAt(next, counted));
        List<DoomedSnapshots.Doomed> doomed = after.retention().removedAt(next, counted).stream()
                .filter(snapshot -> !goingAnyway.contains(snapshot))
                .map(snapshot -> new DoomedSnapshots.Doomed(
                        snapshot.id(), snapshot.time().toString()))
                .toList();
        return new DoomedSnapshots(backup, true, counted.size(), doomed);
    }
}
