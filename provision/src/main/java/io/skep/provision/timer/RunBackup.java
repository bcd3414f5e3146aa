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
import io.skep.plans.schedule.BackupSpec;
import io.skep.plans.text.value.Value.Entries;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes a manual backup. Unlike a scheduled backup, it does not apply {@code keep} to other snapshots. It continues on the
 * host if skep stops waiting for it.
 *
 * @param spec the spec of the backups, without its credentials
 * @param stamp a value unique to this backup; if it were reused, the host would return an earlier backup's result
 */
public record RunBackup(Address address, Address target, Entries spec, String stamp) implements Step.Interruptible {

    /** The stamp of a backup in a plan, which cannot know the time. */
    static final String WHEN_RUN = "";

    static Command command(String timer, String... arguments) {
        return Command.mutating(
                        Stream.concat(Stream.of("sh", TimerCommands.DIRECTORY + timer, "now"), Stream.of(arguments))
                                .toArray(String[]::new))
                .withTimeout(Duration.ofDays(7));
    }

    @Override
    public String title() {
        return "Back up volume " + BackupSpec.of(spec).volume() + " on " + target.label();
    }

    /** With {@code stop}, the tasks that mount the volume stop while the backup reads its files. */
    @Override
    public List<Effect> effects(PlanContext context) {
        return BackupSpec.of(spec).stop() ? List.of(new Effect.InterruptsUsers(address.as(Kinds.VOLUME))) : List.of();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        return backUp(context, "manual");
    }

    /**
     * Runs the backup script.
     *
     * @param occasion why the backup is made, as a word that {@code backup.sh} knows, such as
     *     {@code manual}
     */
    Entries backUp(ApplyContext context, String occasion) throws RemoteException, InterruptedException {
        BackupSpec backup = BackupSpec.of(spec);
        BackupScript.update(context.connect(target), target, backup);
        return runTimer(
                context,
                target,
                context.stepId() + "-"
                        + (stamp.equals(WHEN_RUN) ? Long.toString(context.now().toEpochMilli()) : stamp),
                command(
                        BackupScript.timerOf(backup.volume()),
                        occasion,
                        context.ownership().lineage()),
                "the backup of volume " + backup.volume());
    }

    @RequiresEffect(Effect.InterruptsUsers.class)
    static Entries runTimer(ApplyContext context, Address target, String runId, Command command, String subject)
            throws RemoteException, InterruptedException {
        CommandResult result = context.connect(target).runDetached(runId, command, line -> {
            if (!line.isBlank()) {
                context.relay(line);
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
                    /* retryable= */ false);
        }
        return Entries.NONE;
    }
}
