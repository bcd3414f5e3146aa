package io.skep.provision.timer;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs a volume's backup script now. The backup goes on if skep stops waiting for it.
 *
 * @param stamp is new for each backup, or else the host would answer with the result of an earlier one
 */
public record RunBackup(Address address, Address target, String volume, String stamp) implements Step {

    static Command command(String timer) {
        return Command.mutating("sh", TimerCommands.DIRECTORY + timer, "now").withTimeout(Duration.ofDays(7));
    }

    @Override
    public String title() {
        return "Back up volume " + volume + " on " + target.label();
    }

    @Override
    public boolean isInterruptible() {
        return true;
    }

    /** A backup may stop the services of its volume while it reads the files. */
    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(new Effect.InterruptsUsers(address.as(Kinds.VOLUME)));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        return runTimer(context, target, BackupScript.timerOf(volume), "the backup of volume " + volume);
    }

    @RequiresEffect(Effect.InterruptsUsers.class)
    static Entries runTimer(ApplyContext context, Address target, String timer, String subject)
            throws RemoteException, InterruptedException {
        CommandResult result = context.connect(target).runDetached(context.stepId(), command(timer), line -> {
            if (!line.isBlank()) {
                context.progress(line);
            }
        });
        if (!result.isSuccess()) {
            // The script indents what the user's command printed, and ends with the failure.
            List<String> lines = result.stdout().lines().toList();
            String failure = lines.isEmpty() ? "it printed nothing" : lines.getLast();
            throw new RemoteException(
                    Stream.concat(
                                    Stream.of(subject + " failed on " + target.label() + ": " + failure),
                                    lines.stream()
                                            .filter(line ->
                                                    line.startsWith("    ") && failure.contains(" exited with ")))
                            .collect(Collectors.joining("\n")),
                    false);
        }
        return Entries.NONE;
    }
}
