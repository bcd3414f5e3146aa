package io.skep.provision.timer;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.time.Duration;

/**
 * Runs a volume's backup script now. The backup goes on if skep stops waiting for it.
 *
 * @param stamp is new for each backup, or else the host would answer with the result of an earlier one
 */
public record RunBackup(Address address, Address target, String volume, String stamp) implements Step {

    static Command command(String volume) {
        return Command.mutating("sh", TimerCommands.DIRECTORY + BackupScript.timerOf(volume), "now")
                .withTimeout(Duration.ofDays(7));
    }

    @Override
    public String title() {
        return "Back up volume " + volume + " on " + target.label();
    }

    @Override
    public boolean isInterruptible() {
        return true;
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        CommandResult result = context.connect(target).runDetached(context.stepId(), command(volume), line -> {
            if (!line.isBlank()) {
                context.progress(line);
            }
        });
        if (!result.isSuccess()) {
            throw new RemoteException(
                    "the backup of volume " + volume + " failed on " + target.label() + ": "
                            + result.stdout().lines().reduce("", (_, later) -> later),
                    false);
        }
        return Entries.NONE;
    }
}
