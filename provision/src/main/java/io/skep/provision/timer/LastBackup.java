package io.skep.provision.timer;

import static io.skep.plans.warning.ProgressWarnings.BACKUP_PROBLEM;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.Effect;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.schedule.BackupSpec;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.resource.OnHostType;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Backs up a declared volume one last time, before its host is destroyed or loses its engine. It runs after the
 * volume's services have stopped.
 *
 * @param address the backup resource
 * @param target the volume's host
 * @param spec the backup's spec, without the credentials, which the host already has
 * @param required whether a failure stops the apply. That is so if the machine is deleted, because no old copy of the
 *     data stays then.
 */
public record LastBackup(Address address, Address target, Entries spec, boolean required)
        implements Step.Interruptible {

    /** The observed statuses of a volume whose data is on a host that responds. */
    private static final Set<Value> WITH_DATA =
            Set.of(Values.text("active"), Values.text("inactive"), Values.text("outdated"));

    /**
     * Returns the step for a backup that the plan deletes, if the volume and its host are destroyed too and the data
     * can still be read.
     */
    static Optional<Step> ifNeeded(Change.Delete delete, PlanContext context) {
        Address volume = delete.address().as(Kinds.VOLUME);
        Address host = OnHostType.hostOf(delete.address(), delete.before());
        boolean hostHasData = context.observed(delete.address()) instanceof Observed.Present
                && context.observed(volume) instanceof Observed.Present present
                && WITH_DATA.contains(present.values().get(TimerType.STATUS))
                && OnHostType.hostOf(volume, present.values()).equals(host);
        boolean hostLeaves = context.change(host).destroys() || context.change(host.engine()) instanceof Change.Delete;
        if (!hostHasData || !hostLeaves || !context.change(volume).destroys() || context.erasesVolumes()) {
            return Optional.empty();
        }
        return Optional.of(new LastBackup(
                delete.address(),
                host,
                BackupSpec.withoutCredentials(delete.before()),
                !OnHostType.hostRemains(context, host)));
    }

    @Override
    public String title() {
        return "Make a last backup of volume " + BackupSpec.of(spec).volume() + " on " + target.label();
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        Address volume = address.as(Kinds.VOLUME);
        return List.of(new Effect.BacksUp(volume), new Effect.InterruptsUsers(volume));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        // The services may have run again since an earlier attempt, so its snapshot does not count.
        try {
            return new RunBackup(address, target, spec, RunBackup.WHEN_RUN).backUp(context, "last");
        } catch (RemoteException failure) {
            if (required) {
                throw failure.advising(NextStep.manual("The data is still on " + target.label()
                        + ". Repair the backup, or add -erase-volumes to give the data up without one."));
            }
            context.warnNow(
                    BACKUP_PROBLEM,
                    failure.getMessage() + ". Only the old copy on " + target.label() + " will have the newest data");
            return Entries.NONE;
        }
    }
}
