package io.skep.provision.timer;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.Scripts;
import io.skep.plans.schedule.BackupSpec;
import io.skep.plans.schedule.Cron;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The scripts that back up a declared volume and run its drill. They leave the records that {@link BackupRecord} reads. */
final class BackupScript {

    static final String RECORDS = Scripts.load(BackupScript.class, "records.sh");

    private BackupScript() {}

    /** Returns the name of a volume's timer. No volume has ".backup" in its name, so this is no prefix of another volume's. */
    static String timerOf(String volume) {
        return "volume-" + volume + ".backup";
    }

    static String drillTimerOf(String volume) {
        return timerOf(volume) + "-drill";
    }

    /** Returns the path of the file that holds {@link BackupSpec#exports}. */
    static String environmentOf(String volume) {
        return TimerCommands.stateOf(timerOf(volume)) + "/environment";
    }

    /** Returns the backup's script, and then the drill's. Uses none of the fields that can be sensitive. */
    static List<TimerScript> of(BackupSpec spec) {
        String keep = spec.keep().entrySet().stream()
                .map(period -> "--keep-" + period.getKey() + "=" + period.getValue())
                .collect(Collectors.joining(" "));
        TimerScript backup = script(
                spec,
                timerOf(spec.volume()),
                spec.schedule(),
                """
                stop=%s keep=%s dumps=%s drills=%s
                dump() { patience=86400; docker exec "$task" %s; }
                """.formatted(
                                        spec.stop(),
                                        Command.singleQuote(keep),
                                        !spec.command().isEmpty(),
                                        spec.drill().isPresent(),
                                        Command.quoteAll(spec.command()))
                        + BackupSpec.ANONYMOUS_VOLUMES
                        + Scripts.load(BackupScript.class, "backup.sh"),
                "back_up");
        return Stream.concat(Stream.of(backup), spec.drill().map(drill -> drill(spec, drill)).stream())
                .toList();
    }

    private static TimerScript drill(BackupSpec spec, BackupSpec.Drill drill) {
        List<String> check = drill.command();
        return script(
                spec,
                drillTimerOf(spec.volume()),
                drill.schedule(),
                """
                seconds=%s
                run_check() { "$@" --entrypoint %s "$image" %s; }
                """.formatted(
                                        drill.timeout().toSeconds(),
                                        Command.quote(check.getFirst()),
                                        Command.quoteAll(check.subList(1, check.size())))
                        + Scripts.load(BackupScript.class, "drill.sh"),
                "drill");
    }

    private static TimerScript script(BackupSpec spec, String timer, String schedule, String code, String function) {
        String settings = "name=%s backups=%s service=%s\n"
                .formatted(
                        Command.quote(spec.volume()),
                        TimerCommands.stateOf(timerOf(spec.volume())),
                        Command.singleQuote(spec.service().orElse("")));
        return new TimerScript(
                timer,
                Cron.parse(schedule, spec.timeZone()),
                settings + RECORDS + Scripts.load(BackupScript.class, "restic.sh") + code,
                function + " \"$@\"\n",
                true);
    }
}
