package io.skep.provision.timer;

import static io.skep.plans.warning.ProgressWarnings.CHECK_SKIPPED;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.survey.Forecast;
import io.skep.plans.core.survey.SurveyScope;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.PlanEffects;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.schedule.BackupRepository;
import io.skep.plans.schedule.BackupSpec;
import io.skep.plans.schedule.Snapshot;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.resource.OnHostType;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Stream;

/**
 * Records in a plan when each volume that it removes was last backed up, so that the plan can show how much data is at
 * stake. Each repository is read from the volume's host, which has the credentials.
 */
public final class NewestBackups implements Forecast.Surveyed {

    private static final String KEY = "newest_backups";
    private static final SpecReader<Forecasts> READER = SpecReader.of(Forecasts.class);

    /**
     * The last good backup of a volume.
     *
     * @param time empty if the volume has had none
     * @param age a phrase such as {@code 5 hours}, at the time of the plan
     * @param repositoryHost the name of a host that the plan deletes, and whose address is that of the repository
     */
    public record NewestBackup(
            String address, Optional<String> time, Optional<String> age, Optional<String> repositoryHost) {}

    private record Forecasts(List<NewestBackup> newestBackups) {}

    /** Returns what a plan has found out about a volume. There is nothing if it has no backups, or its repository was not read. */
    public static Optional<NewestBackup> fromStored(Entries forecasts, Address volume) {
        return READER.read(forecasts).newestBackups().stream()
                .filter(backup -> backup.address().equals(volume.toString()))
                .findFirst();
    }

    @Override
    public Entries forecast(ReadContext context, SurveyScope scope, List<Change> changes, PlanEffects effects)
            throws InterruptedException {
        SortedSet<Address> leaving = effects.subjects(Effect.ErasesData.class);
        leaving.addAll(effects.subjects(Effect.RetiresData.class));
        List<Address> volumes =
                leaving.stream().filter(address -> address.is(Kinds.VOLUME)).toList();
        List<Value> found = FanOut.map(volumes, scope.parallelism(), volume -> read(context, volume, effects)).stream()
                .flatMap(Optional::stream)
                .toList();
        return found.isEmpty() ? Entries.NONE : Entries.NONE.with(KEY, new Value.Items(found));
    }

    /** Returns a {@link NewestBackup} as a plan stores it. The keys belong to the format of saved plans. */
    private static Optional<Value> read(ReadContext context, Address volume, PlanEffects effects)
            throws InterruptedException {
        Address backup = volume.as(Kinds.BACKUP);
        if (!(context.observed(backup) instanceof Observed.Present timer)) {
            return Optional.empty();
        }
        BackupSpec spec = BackupSpec.of(timer.values());
        Entries entry = Entries.NONE
                .with("address", Values.text(volume.toString()))
                .with("repository_host", deletedRepositoryHost(context, spec, effects));
        try {
            Optional<Instant> time = BackupRepository.on(context, spec, OnHostType.hostOf(backup, timer.values()))
                    .snapshots(context)
                    .flatMap(listing -> Snapshot.newestGood(listing.own()))
                    .map(Snapshot::time);
            if (time.isEmpty()) {
                return Optional.of(entry);
            }
            return Optional.of(entry.with("time", Values.text(time.get().toString()))
                    .with("age", Values.text(ageOf(time.get(), context.now()))));
        } catch (RemoteException e) {
            context.warnNow(CHECK_SKIPPED, "the last backup of " + volume + " is not known: " + e.getMessage());
            return Optional.empty();
        }
    }

    /** Returns the name of a host that the plan deletes and that holds the repository, or nothing. */
    private static Value deletedRepositoryHost(ReadContext context, BackupSpec spec, PlanEffects effects) {
        String repository = spec.repository().known().orElse("");
        return effects.subjects(Effect.DeletesMachine.class).stream()
                .filter(host -> serves(HostOutputs.of(context.outputs(host)), repository))
                .findFirst()
                .<Value>map(host -> Values.text(host.label()))
                .orElse(Value.NOTHING);
    }

    private static boolean serves(HostOutputs host, String repository) {
        List<String> words = List.of(repository.split("[:/@]", -1));
        return Stream.concat(host.address().stream(), host.privateAddress().stream())
                .anyMatch(words::contains);
    }

    private static String ageOf(Instant taken, Instant now) {
        return Wording.age(taken.isAfter(now) ? Duration.ZERO : Duration.between(taken, now));
    }
}
