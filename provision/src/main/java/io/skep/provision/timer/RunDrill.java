package io.skep.provision.timer;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.WithoutEffect;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;

/**
 * Runs a volume's drill now: a test restore of its newest snapshot. The drill goes on if skep stops waiting for it.
 *
 * @param stamp a value that is new for each drill, so that the host does not answer with the result of an earlier one
 */
public record RunDrill(Address address, Address target, String volume, String stamp)
        implements Step.Harmless, Step.Interruptible {
    /** How drill.sh says that a new or restored volume awaits its first backup. */
    private static final String NO_SNAPSHOT = "the volume has no good snapshot yet";

    @Override
    public String title() {
        return "Run the drill of volume " + volume + " on " + target.label();
    }

    @Override
    @WithoutEffect("a drill starts and removes only its own containers and volumes")
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        try {
            return RunBackup.runTimer(
                    context,
                    target,
                    context.stepId(),
                    RunBackup.command(BackupScript.drillTimerOf(volume)),
                    "the drill of volume " + volume);
        } catch (RemoteException e) {
            if (String.valueOf(e.getMessage()).contains(NO_SNAPSHOT)) {
                throw e.advising(NextStep.skep("volume", "backup", volume), NextStep.skep("volume", "drill", volume));
            }
            throw e;
        }
    }
}
