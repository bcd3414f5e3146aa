package io.skep.provision.timer;

import io.skep.plans.core.format.Sha256;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.Scripts;
import io.skep.plans.resource.Address;
import io.skep.plans.schedule.BackupSpec;
import io.skep.plans.schedule.Cron;
import io.skep.plans.schedule.Ping;
import io.skep.provision.engine.daemon.EngineFiles;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The scripts that back up a declared volume and run its drill. They leave the records that {@link BackupRecord} reads. */
final class BackupScript {

    static final String RECORDS = Scripts.load(BackupScript.class, "records.sh");

    private static final String SERIES = Scripts.load(BackupScript.class, "series.sh");
    private static final String BACKUP = SERIES + Scripts.load(BackupScript.class, "backup.sh");
    private static final String DRILL = SERIES + Scripts.load(BackupScript.class, "drill.sh");

    private static final PingTemplate RESTIC = new PingTemplate(
            BackupSpec.WATCH + Scripts.load(BackupScript.class, "restic.sh"),
            "if [ -n \"$failure\" ]; then send_ping failure; else send_ping success; fi");

    /** The SHA-256 of what skep 0.4.0 to 0.6.0 wrote in place of {@link #RESTIC}, without and with pings. */
    private static final Set<String> EARLIER_RESTIC = Set.of(
            "eabcab732e9ed4806264aa55fd555c1c086bcbe2d326a8701df4c36065460cc1",
            "147ec1ae2473e446f21515bb9bdcc0382942c358aabf9e5e483343e76a123f41");

    /** The SHA-256 of what skep 0.5.0 and 0.6.0 wrote in place of {@link #BACKUP}. */
    private static final Set<String> EARLIER_BACKUP = Set.of(
            "857664dedb1c3ecaa0197102f3e967617c9d1be01bef5eca6d088347eb4ffbfc",
            "fcf35eaec00d32c11320012bc0e9a4f5d03d19ab85396c14986d7c6d288820b2");

    /** The SHA-256 of what skep 0.4.0 and 0.5.0, and then 0.6.0, wrote in place of {@link #DRILL}. */
    private static final Set<String> EARLIER_DRILL = Set.of(
            "dd44c36b310dd099faac356108e4c1f90559786a01af949f601d494c37b9e47d",
            "1c15565a9d338818b27f2be28e6b9f07e46ffc018a039fc25091eb38a8057ca9");

    /** The SHA-256 of the end of the file that skep 0.4.0 wrote, from its {@code backup.sh} on. */
    private static final String DIGEST_OF_0_4 = "22cf7c62b088d879ee63a87ad1184f59ed16464ba0dc838a572d7f9986013f06";

    private BackupScript() {}

    /**
     * Returns the name of a volume's timer. Timers are grouped by prefix, so this name must not be
     * a prefix of another volume's timer. It never is, because no volume has ".backup" in its name.
     */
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

        TimerScript backup = script(
                spec,
                timerOf(spec.volume()),
                spec.schedule(),
                spec.ping().map(_ -> List.of(Ping.BLOCK)),
                """
                stop=%s keep=%s dumps=%s drills=%s
                dump() { patience=86400; docker exec "$task" %s; }
                """.formatted(
                                        spec.stop(),
                                        Command.singleQuote(spec.retention().options()),
                                        !spec.command().isEmpty(),
                                        spec.drill().isPresent(),
                                        Command.quoteAll(spec.command()))
                        + BackupSpec.ANONYMOUS_VOLUMES
                        + BACKUP,
                spec.stopGracePeriod()
                                .map(grace -> "stop_seconds=" + Math.ceilDiv(grace.toMillis(), 1000) + "\n")
                                .orElse("")
                        + "manual_seconds=" + spec.retention().manualLife().toSeconds() + "\nback_up");
        return Stream.concat(Stream.of(backup), spec.drill().map(drill -> drill(spec, drill)).stream())
                .toList();
    }

    /**
     * Returns whether a file is what an earlier release wrote for a script. The code that skep 0.3.0 wrote varies with
     * the spec, so it is recognized by one characteristic line. The code of later releases is recognized by its digest.
     */
    static boolean isFromEarlierRelease(String file, TimerScript script) {
        if (file.lines().anyMatch(BackupRecord.OUTDATED_LINE::equals)) {
            return true;
        }
        String current = TimerFile.render(script);
        String restic = RESTIC.body(script.ping().isPresent());
        int resticStart = current.indexOf(restic);
        int start = current.lastIndexOf(SERIES);
        // What depends on the spec stands before and after the code for restic, and at the end.
        String settings = current.substring(resticStart + restic.length(), start);
        int settingsStart = file.indexOf(settings, resticStart);
        if (!file.startsWith(current.substring(0, resticStart))
                || settingsStart < 0
                || !EARLIER_RESTIC.contains(Sha256.hex(file.substring(resticStart, settingsStart)))) {
            return false;
        }
        boolean isDrill = current.startsWith(DRILL, start);
        String code = file.substring(settingsStart + settings.length());
        String call = current.substring(start + (isDrill ? DRILL : BACKUP).length());
        if (code.endsWith(call)) {
            String functions = code.substring(0, code.length() - call.length());
            return (isDrill ? EARLIER_DRILL : EARLIER_BACKUP).contains(Sha256.hex(functions));
        }
        return !isDrill && Sha256.hex(code).equals(DIGEST_OF_0_4);
    }

    /** Returns whether a script of this or an earlier release fails once its series has ended, as since 0.6.0. */
    static boolean stopsAtSeriesEnd(String file) {
        return file.contains(SERIES);
    }

    /**
     * Replaces the host's backup script if an earlier release wrote it. Before 0.5.0, it treats every backup as a
     * scheduled one, so it would apply {@code keep} and expire snapshots after a manual backup too. Up to 0.6.0,
     * it waits for the storage without a limit.
     */
    static void update(Connection connection, Address host, BackupSpec spec)
            throws RemoteException, InterruptedException {
        List<TimerScript> scripts = of(spec);
        String timer = timerOf(spec.volume());
        if (isFromEarlierRelease(
                EngineFiles.readText(connection, TimerCommands.DIRECTORY + timer), scripts.getFirst())) {
            new TimerCommands(timer).install(connection, host, scripts);
        }
    }

    private static TimerScript drill(BackupSpec spec, BackupSpec.Drill drill) {
        List<String> check = drill.command();
        return script(
                spec,
                drillTimerOf(spec.volume()),
                drill.schedule(),
                drill.ping().map(_ -> List.of("drill", Ping.BLOCK)),
                """
                seconds=%s
                run_check() { "$@" --entrypoint %s "$image" %s; }
                """.formatted(
                                        drill.timeout().toSeconds(),
                                        Command.quote(check.getFirst()),
                                        Command.quoteAll(check.subList(1, check.size())))
                        + DRILL,
                "drill");
    }

    private static TimerScript script(
            BackupSpec spec,
            String timer,
            String schedule,
            Optional<List<String>> pingPath,
            String code,
            String function) {
        String settings = "name=%s backups=%s service=%s\n"
                .formatted(
                        Command.quote(spec.volume()),
                        TimerCommands.stateOf(timerOf(spec.volume())),
                        Command.singleQuote(spec.service().orElse("")));
        return new TimerScript(
                timer,
                Cron.parse(schedule, spec.timeZone()),
                settings + RECORDS + RESTIC.render(pingPath.isPresent()) + code,
                function + " \"$@\"\n",
                /* queues= */ true,
                pingPath.map(path -> new TimerPing(timer, path)));
    }
}
