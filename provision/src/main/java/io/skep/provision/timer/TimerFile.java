package io.skep.provision.timer;

import io.skep.plans.schedule.Cron;
import io.skep.provision.engine.daemon.Rootless;
import java.time.Instant;
import java.time.zone.ZoneRules;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Renders the file that a host runs every minute, and that decides whether its script is due. It carries the time zone's
 * offsets, so all hosts agree on the times, whatever their own zone, their scheduler and their copy of the zone database.
 */
final class TimerFile {

    private static final Instant FIRST = Instant.parse("2025-01-01T00:00:00Z");
    private static final Instant LAST = Instant.parse("2080-01-01T00:00:00Z");

    /** The counterpart of {@link Cron#next}. */
    private static final String IS_DUE = """
            has() { case " $1 " in *" $2 "*) ;; *) return 1 ;; esac; }
            matches() {
              # shellcheck disable=SC2046 # five words
              set -- $(date -u -d "@$1" '+%M %H %d %m 0%w')
              has "$minutes" "$1" && has "$hours" "$2" && has "$months" "$4" || return 1
              if has "$days" "$3"; then $either_day || has "$weekdays" "$5"; else $either_day && has "$weekdays" "$5"; fi
            }
            is_due() {
              offset=$first_offset before=$first_offset changed=0
              for change in $changes; do
                [ "${change%:*}" -le "$1" ] || break
                before=$offset offset=${change#*:} changed=${change%:*}
              done
              wall=$(($1 + offset))
              if $wall_clock; then
                [ $(($1 - changed)) -ge $((before - offset)) ] || return 1
                [ "$1" -ne "$changed" ] || wall=$(($1 + before))
              fi
              until matches $wall; do
                wall=$((wall + 60))
                [ $wall -le $(($1 + offset)) ] || return 1
              done
            }
            """;

    private TimerFile() {}

    static String render(TimerScript script) {
        Cron cron = script.schedule();
        return """
                #!/bin/sh
                # Managed by skep. Runs at %s, or at once with the argument "now".
                set -euf
                export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin" HOME="${HOME:-/root}" LC_ALL=C
                run=/run/skep-timers/%s state=%s grace=%s
                docker() {
                  %s || { echo 'the engine is not running' >&2; return 1; }
                  DOCKER_HOST=unix:///var/run/docker.sock timeout "${patience:-600}" docker "$@"
                }
                """.formatted(
                                cron,
                                script.name(),
                                TimerCommands.stateOf(script.name()),
                                Cron.GRACE.toSeconds(),
                                Rootless.SAFE_TO_QUERY)
                + isDue(cron)
                + script.always()
                + start(script)
                + script.code();
    }

    /** Nothing here needs free space on disk. Times from before the file was written do not count. */
    private static String start(TimerScript script) {
        return """
            mkdir -p "$run"
            exec 9> "$run/lock"
            now=$(date +%%s) time=$now
            if [ "${1:-}" = now ]; then
              flock -n 9 || { %s; }
            else
              flock -n 9 || exit 0
              last=$({ date -r "$0" +%%s; cat "$run/last" "$state/last" 2> /dev/null || :; } | sort -n | tail -n 1)
              time=$((now - now %% 60))
              while :; do
                [ $time -gt "$last" ] && [ $((now - time)) -lt $grace ] || exit 0
                if is_due $time; then break; fi
                time=$((time - 60))
              done
              echo $time > "$run/last"
              cp "$run/last" "$state/last" || echo 'a reboot may repeat this run' >&2
            fi
            export deadline=$((time + grace))
            """.formatted(
                        script.queues()
                                ? "echo 'waiting for the previous run to end'; flock 9; now=$(date +%s)"
                                : "echo 'the previous run has not ended' >&2; exit 1");
    }

    /** Returns the code that defines {@code is_due SECONDS}. */
    static String isDue(Cron cron) {
        ZoneRules rules = cron.zone().getRules();
        String changes = Stream.iterate(
                        rules.nextTransition(FIRST),
                        change -> change != null && change.getInstant().isBefore(LAST),
                        change -> rules.nextTransition(change.getInstant()))
                .map(change ->
                        change.toEpochSecond() + ":" + change.getOffsetAfter().getTotalSeconds())
                .collect(Collectors.joining(" "));
        return """
                minutes='%s' hours='%s'
                days='%s' months='%s' weekdays='%s'
                either_day=%s wall_clock=%s first_offset=%s changes='%s'
                """.formatted(
                                words(cron.minutes()),
                                words(cron.hours()),
                                words(cron.days()),
                                words(cron.months()),
                                words(cron.weekdays()),
                                cron.eitherDay(),
                                cron.followsWallClock(),
                                rules.getOffset(FIRST).getTotalSeconds(),
                                changes)
                + IS_DUE;
    }

    private static String words(List<Integer> numbers) {
        return numbers.stream().map(number -> (number < 10 ? "0" : "") + number).collect(Collectors.joining(" "));
    }
}
