package io.skep.provision.timer;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.schedule.Cron;
import io.skep.plans.schedule.RestoredSnapshot;
import io.skep.plans.schedule.Snapshot;
import io.skep.provision.facts.KeyedLines;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a host has recorded about the backups of a volume, or about its restore drills. It is not
 * part of the observed state, because every scheduled run would then make saved plans stale.
 *
 * @param installed when the timer's script was last written
 * @param lastGood when the last successful run began
 * @param lastEmpty when a backup last found no files, unless a good one has followed
 * @param runningSince when the run in progress began, if there is one
 * @param failure why the last run failed, if it did
 * @param trouble what keeps the run in progress from working, if anything
 * @param outdated whether the script is of another revision
 */
public record BackupRecord(
        Optional<Instant> installed,
        Optional<Instant> lastGood,
        Optional<Instant> lastEmpty,
        Optional<Instant> runningSince,
        Optional<String> failure,
        Optional<String> trouble,
        boolean outdated) {

    private static final Duration TOLERANCE = Duration.ofHours(1);
    private static final Duration LONGEST_RUN = Duration.ofDays(1);

    private static final String READ = """
            run=/run/skep-timers/$1 state=/var/lib/skep/timers/$1
            value() { readlink "$run/$1" || readlink "$state/$1"; }
            date -r "/etc/skep/timers/$1" '+installed %s' 2> /dev/null
            if [ -s "/etc/skep/timers/$1" ] && ! grep -qxF "$2" "/etc/skep/timers/$1"; then echo 'outdated script'; fi
            if started=$(readlink "$run/started") && [ -d "/proc/${started% *}" ]; then echo "running ${started#* }"
              if text=$(readlink "$run/trouble"); then printf 'trouble %s\\n' "$text"; fi
            elif value started > /dev/null; then echo 'failure it was interrupted'
            fi
            for each in good empty failure; do if text=$(value $each); then printf '%s %s\\n' $each "$text"; fi; done
            """;

    /**
     * Sets the host's last good backup from the repository's snapshots, and prints the volume's
     * series. A <em>series</em> identifies one volume's snapshots, as opposed to those of an
     * earlier volume with the same name. The arguments are the timer, the volume, and {@code
     * SERIES=TIME} for each series.
     */
    private static final String SEED =
            "set -eu; run=/run/skep-timers/$1 state=/var/lib/skep/timers/$1\n" + BackupScript.RECORDS + """
            mkdir -p "$run" "$state"
            good=
            if [ $# -gt 2 ]; then
              root=$(DOCKER_HOST=unix:///var/run/docker.sock timeout 60 docker info --format '{{.DockerRootDir}}')
              series=$(readlink "$root/volumes/$2/skep-series") || series=
              for each; do case $each in "$series="*) good=${each#*=} ;; esac; done
              echo "$series"
            fi
            if [ -n "$good" ]; then record good "$good"; else erase good; rm -f "$run-drill/good" "$state-drill/good"; fi
            """;

    /** Reads the record of a volume's backups. */
    public static BackupRecord read(ReadContext context, Address host, String volume)
            throws RemoteException, InterruptedException {
        return readTimer(context, host, BackupScript.timerOf(volume));
    }

    public static BackupRecord readDrills(ReadContext context, Address host, String volume)
            throws RemoteException, InterruptedException {
        return readTimer(context, host, BackupScript.drillTimerOf(volume));
    }

    private static BackupRecord readTimer(ReadContext context, Address host, String timer)
            throws RemoteException, InterruptedException {
        return parse(TimerCommands.output(context.connectReadOnly(host).query(readCommand(timer)), host, "read"));
    }

    static Command readCommand(String timer) {
        return Command.readOnly("sh", "-c", READ, "sh", timer, TimerFile.REVISION.line());
    }

    /**
     * Returns the command that runs {@link #SEED} with the newest good snapshot of each series.
     *
     * @param snapshots the repository's snapshots, oldest first
     * @param restored what the volume was restored from, which counts until its series has a good snapshot
     */
    static Command seedCommand(String volume, List<Snapshot> snapshots, Optional<RestoredSnapshot> restored) {
        Map<String, Long> newest = new TreeMap<>();
        restored.ifPresent(snapshot -> newest.put(snapshot.series(), snapshot.taken()));
        snapshots.stream()
                .filter(Snapshot::isGood)
                .forEach(snapshot ->
                        newest.put(snapshot.series(), snapshot.time().getEpochSecond()));
        return Command.mutating(Stream.concat(
                        Stream.of("sh", "-c", SEED, "sh", BackupScript.timerOf(volume), volume),
                        newest.entrySet().stream().map(series -> series.getKey() + "=" + series.getValue()))
                .toArray(String[]::new));
    }

    static BackupRecord parse(String text) {
        KeyedLines lines = KeyedLines.of(text.lines());
        return new BackupRecord(
                time(lines, "installed"),
                time(lines, "good"),
                time(lines, "empty"),
                time(lines, "running"),
                lines.first("failure"),
                lines.first("trouble"),
                lines.has("outdated"));
    }

    private static Optional<Instant> time(KeyedLines lines, String name) {
        return lines.first(name)
                .filter(digits -> digits.matches("\\d{1,11}"))
                .map(digits -> Instant.ofEpochSecond(Long.parseLong(digits)));
    }

    /**
     * Returns when the next run was due, if that was more than an hour ago. A run in progress
     * counts as on time for up to a day.
     */
    public Optional<Instant> missed(Cron schedule, Instant now) {
        return Stream.concat(lastGood.stream(), lastEmpty.stream())
                .max(Comparator.naturalOrder())
                .or(() -> installed)
                .map(schedule::next)
                .filter(due -> now.isAfter(due.plus(TOLERANCE)))
                .filter(_ -> runningSince
                        .map(start -> now.isAfter(start.plus(LONGEST_RUN)))
                        .orElse(true));
    }

    /**
     * Answers this class's commands on a simulated host, where the records are files. It reports no
     * installation time: simulated timers never run, so every backup would soon count as missed.
     */
    static Optional<CommandResult> simulate(Command command, String volume, SortedMap<String, String> files) {
        List<String> records = List.of("good", "empty", "failure");
        for (String timer : List.of(BackupScript.timerOf(volume), BackupScript.drillTimerOf(volume))) {
            String state = TimerCommands.stateOf(timer) + "/";
            if (command.line().equals(readCommand(timer).line())) {
                boolean outdated = TimerFile.isOutdated(files.getOrDefault(TimerCommands.DIRECTORY + timer, ""));
                return Optional.of(new CommandResult(
                        0,
                        records.stream()
                                .filter(name -> files.containsKey(state + name))
                                .map(name -> name + " " + files.get(state + name) + "\n")
                                .collect(Collectors.joining("", outdated ? "outdated script\n" : "", "")),
                        ""));
            } else if ((command.line() + " ")
                    .startsWith(RunBackup.command(timer).line() + " ")) {
                records.forEach(name -> files.remove(state + name));
                return Optional.of(new CommandResult(0, "a simulated host reaches no repository\n", ""));
            }
        }
        return simulateSeed(command, volume, files);
    }

    private static Optional<CommandResult> simulateSeed(
            Command command, String volume, SortedMap<String, String> files) {
        String start = seedCommand(volume, List.of(), Optional.empty()).line();
        if (!command.line().startsWith(start)) {
            return Optional.empty();
        }
        String series = files.getOrDefault("/var/lib/docker/volumes/" + volume + "/skep-series", "");
        Matcher newest = Pattern.compile(" '?" + series + "=(\\d+)")
                .matcher(command.line().substring(start.length()));
        if (newest.find()) {
            files.put(TimerCommands.stateOf(BackupScript.timerOf(volume)) + "/good", newest.group(1));
        }
        return Optional.of(new CommandResult(0, "", ""));
    }
}
