package io.skep.cli.health;

import static io.skep.plans.warning.ProgressWarnings.CHECK_SKIPPED;

import io.skep.cli.health.outage.NewestSnapshot;
import io.skep.cli.health.outage.StoredVolume;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.schedule.BackupSpec;
import io.skep.plans.schedule.Cron;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.problem.Problem;
import io.skep.provision.problem.Problem.Subject;
import io.skep.provision.problem.Problem.SubjectKind;
import io.skep.provision.resource.OnHostType;
import io.skep.provision.timer.BackupRecord;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.mount.LocalVolumeSpec.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The health of a declared volume and of its backups.
 *
 * @param host the host that has the data, or else the one that had it last
 * @param backups the timer that takes backups; empty if the volume has no backups
 * @param drills the timer that tests a restore; empty if the volume has no drill
 */
public record VolumeHealth(
        Address address,
        String name,
        Address host,
        Status status,
        Optional<TimerHealth> backups,
        Optional<TimerHealth> drills) {

    /** Reads the declared volumes that skep has finished creating, after a refresh. */
    public static List<VolumeHealth> readAll(State state, ReadContext context) throws InterruptedException {
        return FanOut.map(
                state.resources().values().stream()
                        .filter(stored -> stored.address().is(Kinds.VOLUME)
                                && LocalVolumeSpec.ifLocal(stored.spec()).isPresent()
                                && HealthInputs.isCreated(state, stored.address()))
                        .toList(),
                stored -> read(state, context, stored));
    }

    /** Also asks the repository for the last good backup of each volume whose host cannot tell. */
    public static List<VolumeHealth> readAll(State state, ReadContext context, DeferredValues values)
            throws InterruptedException {
        return FanOut.map(readAll(state, context), volume -> volume.withRepository(state, context, values));
    }

    private VolumeHealth withRepository(State state, ReadContext context, DeferredValues values)
            throws InterruptedException {
        Optional<Entries> spec = backupSpec(state);
        if (spec.isEmpty() || backups.isEmpty() || backups.get().record().isPresent()) {
            return this;
        }
        TimerHealth completed = backups.get().with(NewestSnapshot.read(context, address, spec.get(), values));
        return new VolumeHealth(address, name, host, status, Optional.of(completed), drills);
    }

    private Optional<Entries> backupSpec(State state) {
        return state.resource(address.as(Kinds.BACKUP)).map(ResourceState::spec);
    }

    StoredVolume toStored(State state) {
        return new StoredVolume(
                address, name, host, backupSpec(state).map(BackupSpec::of), backups.flatMap(TimerHealth::repository));
    }

    private static VolumeHealth read(State state, ReadContext context, ResourceState stored)
            throws InterruptedException {
        Observed observed = context.observed(stored.address());
        LocalVolumeSpec volume =
                LocalVolumeSpec.of(observed instanceof Observed.Present present ? present.values() : stored.spec());
        Status status = switch (observed) {
            case Observed.Present _ -> volume.status();
            case Observed.Absent _ -> Status.LOST;
            case Observed.Foreign _ -> Status.UNDECLARED;
            case Observed.Unreachable _ -> Status.UNREACHABLE;
        };
        Address backup = stored.address().as(Kinds.BACKUP);
        Optional<BackupSpec> spec = state.resource(backup).map(found -> BackupSpec.of(found.spec()));
        Optional<BackupRecord> backups = Optional.empty();
        Optional<BackupRecord> drills = Optional.empty();
        if (context.observed(backup) instanceof Observed.Present timer) {
            Address host = OnHostType.hostOf(backup, timer.values());
            try {
                backups = Optional.of(BackupRecord.read(context, host, volume.name()));
                if (spec.flatMap(BackupSpec::drill).isPresent()) {
                    drills = Optional.of(BackupRecord.readDrills(context, host, volume.name()));
                }
            } catch (RemoteException e) {
                context.warnNow(CHECK_SKIPPED, FailureMessage.of(e));
            }
        }
        String zone = spec.map(BackupSpec::timeZone).orElse(Cron.DEFAULT_ZONE);
        return new VolumeHealth(
                stored.address(),
                volume.name(),
                volume.hostAddress(),
                status,
                timer(context, spec.map(BackupSpec::schedule), zone, backups),
                timer(context, spec.flatMap(BackupSpec::drill).map(BackupSpec.Drill::schedule), zone, drills));
    }

    private static Optional<TimerHealth> timer(
            ReadContext context, Optional<String> schedule, String zone, Optional<BackupRecord> record) {
        return schedule.map(cron -> TimerHealth.of(Cron.parse(cron, zone), record, context.now()));
    }

    /** Returns the status as plans show it. */
    public String statusWord() {
        return status.name().toLowerCase(Locale.ROOT);
    }

    /**
     * Returns the problems of the volume and its backups, except a missing or changed timer, which is reported as
     * drift.
     */
    List<Problem> problems(HealthInputs inputs, Remedies remedies) {
        List<Problem> problems = new ArrayList<>();
        Subject subject = Subject.of(SubjectKind.VOLUME, name);
        if (status != Status.ACTIVE && !inputs.isChanging()) {
            problems.add(
                    status == Status.LOST && isImplied(inputs)
                            ? lostForGood(subject, inputs)
                            : inactive(subject, remedies));
        }
        Address backup = address.as(Kinds.BACKUP);
        boolean installed = inputs.observed(backup).orElse(null) instanceof Observed.Present;
        backups.flatMap(timer -> timer.problem("backup", name, host, installed)).ifPresent(problems::add);
        drills.flatMap(timer -> timer.problem("drill", name, host, installed)).ifPresent(problems::add);
        if (backups.flatMap(TimerHealth::record).filter(BackupRecord::outdated).isPresent()) {
            problems.add(Problem.warning(
                    "backup",
                    subject,
                    "The backup script of volume " + name + " is outdated",
                    "it counts snapshots as good that may be torn",
                    remedies.apply()));
        }
        return problems;
    }

    private boolean isImplied(HealthInputs inputs) {
        return inputs.observed(address).orElse(null) instanceof Observed.Present present
                && LocalVolumeSpec.of(present.values()).implied();
    }

    private Problem lostForGood(Subject subject, HealthInputs inputs) {
        boolean isHostGone = inputs.observed(host).orElse(null) instanceof Observed.Absent;
        return Problem.error(
                "volume",
                subject,
                "Volume " + name + " is lost",
                "no host has its data, so its services can only start empty",
                List.of(NextStep.skep("apply", isHostGone ? PlanOptions.lostOption(host) : "-replace=" + address)));
    }

    /** Reports a volume that no task can use. If the volume's host is broken, the advice starts with that host. */
    private Problem inactive(Subject subject, Remedies remedies) {
        String message = "Volume " + name + " is " + statusWord();
        return switch (status) {
            case LOST ->
                Problem.error(
                        "volume",
                        subject,
                        message,
                        "no host has its data",
                        Problem.manual(
                                remedies.hosts().stream()
                                                .anyMatch(each -> each.address().equals(host)
                                                        && !each.condition().isError())
                                        ? "Review what the plan offers."
                                        : "Bring " + host.label()
                                                + " back if you can. Otherwise review what the plan offers.",
                                remedies.apply()));
            case UNREACHABLE ->
                Problem.warning(
                        "volume",
                        subject,
                        message,
                        "its data on " + host.label() + " cannot be checked",
                        remedies.hosts().stream()
                                .filter(each -> each.address().equals(host)
                                        && each.condition().isError())
                                .findFirst()
                                .map(remedies::forHost)
                                .orElseGet(remedies::apply));
            case ACTIVE, INACTIVE, OUTDATED, UNDECLARED ->
                Problem.warning("volume", subject, message, "no task can use it on " + host.label(), remedies.apply());
        };
    }
}
