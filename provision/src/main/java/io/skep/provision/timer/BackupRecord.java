package io.skep.provision.timer;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.schedule.Cron;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a host has recorded about the backups of a volume. It is no part of the observed state, which would make saved plans stale.
 *
 * @param lastGood when the last successful backup began
 * @param failure why the last backup failed, if it did
 */
public record BackupRecord(
        Optional<Instant> installed,
        Optional<Instant> lastGood,
        Optional<Instant> runningSince,
        Optional<String> failure) {

    private static final Duration TOLERANCE = Duration.ofHours(1);
    private static final Duration LONGEST_RUN = Duration.ofDays(1);

    private static final String READ = """
            run=/run/skep-timers/$1 state=/var/lib/skep/timers/$1
            value() { readlink "$run/$1" || readlink "$state/$1"; }
            date -r "/etc/skep/timers/$1" '+installed %s' 2> /dev/null
            if started=$(readlink "$run/started") && [ -d "/proc/${started% *}" ]; then echo "running ${started#* }"
            elif value started > /dev/null; then echo 'failure it was interrupted'
            fi
            for each in good failure; do if text=$(value $each); then printf '%s %s\\n' $each "$text"; fi; done
            """;

    private static final String SEED = "set -eu; run=/run/skep-timers/$1 state=/var/lib/skep/timers/$1\n"
            + BackupScript.RECORD
            + "mkdir -p \"$run\" \"$state\"; if [ $# -gt 1 ]; then record good \"$2\"; else erase good; fi\n";

    public static BackupRecord read(ReadContext context, Address host, String volume)
            throws RemoteException, InterruptedException {
        CommandResult result = context.connectReadOnly(host).query(readCommand(volume));
        return parse(TimerCommands.output(result, host, "read"));
    }

    static Command readCommand(String volume) {
        return Command.readOnly("sh", "-c", READ, "sh", BackupScript.timerOf(volume));
    }

    static Command seedCommand(String volume, Optional<Instant> lastGood) {
        return Command.mutating(Stream.concat(
                        Stream.of("sh", "-c", SEED, "sh", BackupScript.timerOf(volume)),
                        lastGood.map(time -> Long.toString(time.getEpochSecond())).stream())
                .toArray(String[]::new));
    }

    static BackupRecord parse(String text) {
        return new BackupRecord(
                time(text, "installed"), time(text, "good"), time(text, "running"), value(text, "failure"));
    }

    private static Optional<String> value(String text, String name) {
        return text.lines()
                .filter(line -> line.startsWith(name + " "))
                .map(line -> line.substring(name.length() + 1))
                .findFirst();
    }

    private static Optional<Instant> time(String text, String name) {
        return value(text, name)
                .filter(digits -> digits.matches("\\d{1,11}"))
                .map(digits -> Instant.ofEpochSecond(Long.parseLong(digits)));
    }

    /** Returns the time of the backup that is more than an hour late. A running one excuses that for a day. */
    public Optional<Instant> missed(Cron schedule, Instant now) {
        return lastGood.or(() -> installed)
                .map(schedule::next)
                .filter(due -> now.isAfter(due.plus(TOLERANCE)))
                .filter(_ -> runningSince
                        .map(start -> now.isAfter(start.plus(LONGEST_RUN)))
                        .orElse(true));
    }

    /** On a simulated host, the records are files. Its timers never elapse, so it does not say when they were installed. */
    static Optional<CommandResult> simulate(Command command, String volume, SortedMap<String, String> files) {
        String state = TimerCommands.stateOf(BackupScript.timerOf(volume)) + "/";
        List<String> records = List.of("good", "failure");
        if (command.line().equals(readCommand(volume).line())) {
            return Optional.of(new CommandResult(
                    0,
                    records.stream()
                            .filter(name -> files.containsKey(state + name))
                            .map(name -> name + " " + files.get(state + name) + "\n")
                            .collect(Collectors.joining()),
                    ""));
        } else if (command.line().equals(RunBackup.command(volume).line())) {
            records.forEach(name -> files.remove(state + name));
            return Optional.of(new CommandResult(0, "a simulated host reaches no repository\n", ""));
        }
        return Optional.of(new CommandResult(0, "", ""))
                .filter(_ -> command.line()
                        .equals(seedCommand(volume, Optional.empty()).line()));
    }
}
