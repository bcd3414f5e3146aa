package io.skep.cli.health;

import io.skep.cli.health.outage.NewestSnapshot;
import io.skep.plans.failure.NextStep;
import io.skep.plans.resource.Address;
import io.skep.plans.schedule.Cron;
import io.skep.plans.schedule.Snapshot;
import io.skep.provision.problem.Problem;
import io.skep.provision.problem.Problem.Subject;
import io.skep.provision.problem.Problem.SubjectKind;
import io.skep.provision.timer.BackupRecord;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The health of one of a volume's two timers: the one that takes backups, or the one that runs restore drills.
 *
 * @param record empty if the timer is missing or could not be read
 * @param missed the time of the run that is late
 * @param repository what the repository holds; read only for backups that have no record
 */
public record TimerHealth(
        Cron schedule, Optional<BackupRecord> record, Optional<Instant> missed, Optional<NewestSnapshot> repository) {

    public TimerHealth(Cron schedule, Optional<BackupRecord> record, Optional<Instant> missed) {
        this(schedule, record, missed, Optional.empty());
    }

    static TimerHealth of(Cron schedule, Optional<BackupRecord> record, Instant now) {
        return new TimerHealth(schedule, record, record.flatMap(found -> found.missed(schedule, now)));
    }

    public Optional<Instant> lastGood() {
        return record.flatMap(BackupRecord::lastGood).or(() -> newestSnapshot().map(Snapshot::time));
    }

    /** Returns the snapshot that a restore would take, if the repository was read. */
    public Optional<Snapshot> newestSnapshot() {
        return repository.flatMap(newest ->
                newest instanceof NewestSnapshot.Found found ? Optional.of(found.snapshot()) : Optional.empty());
    }

    /** Returns whether it is certain that the repository has nothing to restore. */
    public boolean hasNoGoodSnapshot() {
        return repository.filter(NewestSnapshot.NoneGood.class::isInstance).isPresent();
    }

    TimerHealth with(NewestSnapshot newest) {
        return new TimerHealth(schedule, record, missed, Optional.of(newest));
    }

    public Optional<String> failure() {
        return record.flatMap(BackupRecord::failure);
    }

    /** Returns what keeps the run in progress from working, such as full storage. */
    public Optional<String> trouble() {
        return record.flatMap(BackupRecord::trouble);
    }

    public Optional<Instant> runningSince() {
        return record.flatMap(BackupRecord::runningSince);
    }

    /** Returns whether the last backup found no files. */
    public boolean foundNoFiles() {
        return record.flatMap(BackupRecord::lastEmpty).isPresent();
    }

    /**
     * Returns the timer's most serious problem, if it has one.
     *
     * @param action {@code backup} or {@code drill}, which is also the command that runs one
     * @param installed whether the refresh found the timer
     */
    Optional<Problem> problem(String action, String volume, Address host, boolean installed) {
        Subject subject = Subject.of(SubjectKind.VOLUME, volume);
        List<NextStep> again = List.of(NextStep.skep("volume", action, volume));
        if (trouble().isPresent()) {
            return Optional.of(Problem.warning(
                    "backup",
                    subject,
                    "The running " + action + " of volume " + volume + " is stuck",
                    trouble().get(),
                    Problem.manual(
                            "Check that the repository's storage has free space, and that " + host.label()
                                    + " can use it. If the " + action + " has failed by then, repeat it.",
                            again)));
        } else if (failure().isPresent()) {
            return Optional.of(Problem.warning(
                    "backup",
                    subject,
                    "The last " + action + " of volume " + volume + " failed",
                    failure().get(),
                    Problem.manual("Fix the cause, on " + host.label() + " or in the repository's storage.", again)));
        } else if (record.isEmpty() && installed) {
            return Optional.of(Problem.warning(
                    "backup",
                    subject,
                    "The " + action + "s of volume " + volume + " could not be checked",
                    "",
                    Problem.manual("Check the connection to " + host.label() + ".")));
        }
        if (foundNoFiles() && missed.isEmpty()) {
            return Optional.of(Problem.warning(
                    "backup",
                    subject,
                    "The last backup of volume " + volume + " found no files",
                    "",
                    Problem.manual("If a service should have written some, check its mount's target.", again)));
        }
        return missed.map(due -> Problem.warning(
                "backup",
                subject,
                "The " + action + " of volume " + volume + " is late",
                "it was due at " + due,
                again));
    }
}
