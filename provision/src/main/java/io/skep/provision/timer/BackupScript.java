package io.skep.provision.timer;

import io.skep.plans.remote.Command;
import io.skep.plans.schedule.BackupSpec;
import io.skep.plans.schedule.Cron;
import java.util.stream.Collectors;

/**
 * The script that backs up a declared volume with restic. It holds the lock that moves and restores of the volume take, and leaves
 * the records that {@link BackupRecord} reads.
 *
 * <p>To stop a service without a manager, it moves the data aside. Running containers keep their mount, the engine cannot start new
 * ones, and the swarm keeps trying until the data is back.
 */
final class BackupScript {

    /** Runs every minute, because a power loss can leave the data aside. {@code $volume} is a link that each backup updates. */
    private static final String REPAIR = """
            volume=$state/volume
            lock() { (umask 077; mkdir -p "/run/skep-volumes/$name") && exec 8> "/run/skep-volumes/$name/lock" && flock "$@" 8; }
            put_back() {
              [ -d "$volume/stopped/_data" ] || return 0
              { [ ! -d "$volume/_data" ] || rmdir "$volume/_data"; } && mv "$volume/stopped/_data" "$volume/_data"
            }
            if [ -d "$volume/stopped/_data" ]; then (! lock -n || put_back); fi
            """;

    /** A short symbolic link needs no free block, and the copy in memory needs no disk at all. */
    static final String RECORD = """
            record() {
              ln -sfn -- "$2" "$run/$1"
              ln -sfn -- "$2" "$state/$1" 2> /dev/null || ln -sfn -- "$(printf %.59s "$2")" "$state/$1" || echo "a reboot loses the record $1"
            }
            erase() { rm -f "$run/$1" "$state/$1"; }
            """;

    /** {@code $failure} is what to record if the script ends now. Volumes that share a repository wait for each other's locks. */
    private static final String FUNCTIONS = """
            fail() { failure=$1; exit 1; }
            containers() { docker ps --filter "volume=$name" "$@"; }
            resume() {
              $aside || return 0
              aside=false
              put_back || return 1
              for each in $others; do docker start "$each" > /dev/null 8>&- || echo "cannot start the container $each again"; done
            }
            finish() {
              trap '' HUP INT TERM PIPE
              set +e
              resume || failure="the data is still in $root/volumes/$name/stopped"
              if [ -n "$failure" ]; then record failure "$failure"; else erase failure; fi
              erase started
              [ -z "$failure" ] || { echo "$failure" >&2; exit 1; }
              exit 0
            }
            try() {
              failure="restic $1 failed" limit=$(($(date +%s) + 3600))
              while :; do
                {
                  status=0
                  (export RESTIC_CACHE_DIR="$state/cache"; . "$state/environment"; exec restic "$@") 2>&1 8>&- 9>&- || status=$?
                  echo $status > "$run/status"
                } | tee "$run/log"
                status=$(cat "$run/status")
                [ "$status" != 0 ] || return 0
                grep -q 'already locked' "$run/log" && [ "$(date +%s)" -lt $limit ] || break
                sleep $((3 + $$ % 10))
              done
              [ "$status" != 3 ] || [ "$1" != backup ] || fail 'the snapshot is incomplete, because some files could not be read'
              fail "restic $1: $({ grep -E '^Fatal|already locked' "$run/log" || tail -n 1 "$run/log"; } | head -n 1 | cut -c 1-300)"
            }
            """;

    private static final String PREPARE = """
            aside=false others='' failure='its credentials are missing'
            trap finish EXIT
            trap 'fail "it was interrupted"' HUP INT TERM PIPE
            record started "$$ $now"
            [ "${1:-}" != now ] || export RESTIC_PROGRESS_FPS=0.1
            topology=$(. "$state/environment"; printf %s "$SKEP_TOPOLOGY")
            failure='the engine does not respond'
            root=$(docker info --format '{{.DockerRootDir}}')
            [ -n "$root" ]
            failure='the volume cannot be prepared'
            [ "$(readlink "$volume")" = "$root/volumes/$name" ] || { ln -sfn "$root/volumes/$name" "$volume"; sync "$state"; }
            lock -n || { echo "waiting for a copy or a restore of $name to end"; flock 8; }
            put_back
            case $(readlink "$volume/skep-copy") in [1-9]*) ;; *) fail 'this host has no complete copy of the volume' ;; esac
            try unlock
            cd -P "$volume"
            """;

    private static final String COMMAND = """
            failure='the engine does not respond'
            task=$(containers --filter status=running --filter "label=com.docker.swarm.service.name$service" --format '{{.Names}}')
            task=$(printf '%s\\n' "$task" | sort | head -n 1)
            if [ -z "$task" ]; then
              echo 'no task is running, so the volume is backed up without the command'
            else
              echo "running the command in $task"
              (patience=86400; docker exec "$task" "$@" 8>&- 9>&-) || fail "the command exited with $? in $task"
            fi
            """;

    /** The repository is opened first, so that the service does not wait for its lock. A container may just be starting. */
    private static final String STOP = """
            try cat config > /dev/null
            failure='the tasks cannot be stopped'
            mkdir -p stopped
            aside=true
            mv _data stopped/_data
            sleep 1
            others=$(containers --format '{{.ID}} {{.Label "com.docker.swarm.task.id"}}' | awk 'NF == 1')
            running=$(containers --quiet)
            echo 'stopping the containers that mount the volume'
            # shellcheck disable=SC2086 # a list
            [ -z "$running" ] || docker stop -t 300 $running > /dev/null || :
            running=$(containers --quiet)
            [ -z "$running" ]
            cd stopped
            """;

    private static final String BACK_UP = """
            began=$(date +%s)
            try backup --host "$topology" --tag "$name" _data
            record good "$began"
            resume
            cd /
            exec 8>&-
            """;

    private BackupScript() {}

    /** Returns the name of a volume's timer. No volume has ".backup" in its name, so this is no prefix of another timer's. */
    static String timerOf(String volume) {
        return "volume-" + volume + ".backup";
    }

    /** Returns the path of the file that holds {@link BackupSpec#exports}. */
    static String environmentOf(String volume) {
        return TimerCommands.stateOf(timerOf(volume)) + "/environment";
    }

    /** Uses none of the fields that can be sensitive. */
    static TimerScript of(BackupSpec spec) {
        String command = "service="
                + Command.quote(spec.service().map(name -> "=" + name).orElse("")) + "\nset -- "
                + Command.quoteAll(spec.command()) + "\n" + COMMAND;
        String forget = spec.keep().entrySet().stream()
                .map(keep -> " --keep-" + keep.getKey() + " " + keep.getValue())
                .collect(Collectors.joining(
                        "", "try forget --prune --host \"$topology\" --tag \"$name\" --group-by host,tags", "\n"));
        return new TimerScript(
                timerOf(spec.volume()),
                Cron.parse(spec.schedule(), spec.timeZone()),
                "name=" + Command.quote(spec.volume()) + "\n" + REPAIR,
                RECORD + FUNCTIONS + PREPARE + (spec.command().isEmpty() ? "" : command) + (spec.stop() ? STOP : "")
                        + BACK_UP + (spec.keep().isEmpty() ? "" : forget) + "failure=\n");
    }
}
