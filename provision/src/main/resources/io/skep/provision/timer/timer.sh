# shellcheck shell=sh disable=SC2154
# What every timer can use. TimerFile writes the variables and engine_is_up in front of this, and documents them.
# Hosts get this text without its comment lines. Any other edit makes every installed timer differ from the topology.
set -euf
export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin" HOME="${HOME:-/root}" LC_ALL=C

docker() {
    engine_is_up || { echo 'the engine is not running' >&2; return 1; }
    DOCKER_HOST=unix:///var/run/docker.sock timeout "${patience:-600}" docker "$@"
}

has() { case " $1 " in *" $2 "*) ;; *) return 1 ;; esac; }
matches() {
    # shellcheck disable=SC2046 # five words
    set -- $(date -u -d "@$1" '+%M %H %d %m 0%w')
    has "$minutes" "$1" && has "$hours" "$2" && has "$months" "$4" || return 1
    if has "$days" "$3"; then $either_day || has "$weekdays" "$5"; else $either_day && has "$weekdays" "$5"; fi
}

# Succeeds if the schedule has a run at that instant. The counterpart of Cron.next.
is_due() { # SECONDS
    # Finds the zone's last clock change in $changes: its instant, the UTC offset before it, and the offset since.
    offset=$first_offset before=$first_offset changed=0
    for change in $changes; do
        [ "${change%:*}" -le "$1" ] || break
        before=$offset offset=${change#*:} changed=${change%:*}
    done
    wall=$(($1 + offset))
    # A schedule that names its hours, such as "30 2 * * *", runs once even on the day of a change.
    if $wall_clock; then
        # The clock went back from 03:00 to 02:00: nothing is due in the repeated hour.
        [ $(($1 - changed)) -ge $((before - offset)) ] || return 1
        # The clock jumps from 02:00 to 03:00 right now: the loop below tries each skipped minute.
        [ "$1" -ne "$changed" ] || wall=$(($1 + before))
    fi
    until matches $wall; do
        wall=$((wall + 60))
        [ $wall -le $(($1 + offset)) ] || return 1
    done
}

# Exits unless a run is due. Nothing here needs free space on disk. Times from before the file was written do not count.
claim_run() { # [now]
    mkdir -p "$run"
    exec 9> "$run/lock"
    now=$(date +%s)
    time=$now
    if [ "${1:-}" != now ]; then
        flock -n 9 || exit 0
        last=$({ date -r "$0" +%s; cat "$run/last" "$state/last" 2> /dev/null || :; } | sort -n | tail -n 1)
        time=$((now - now % 60))
        while :; do
            [ "$time" -gt "$last" ] && [ $((now - time)) -lt "$grace" ] || exit 0
            if is_due "$time"; then break; fi
            time=$((time - 60))
        done
        echo "$time" > "$run/last"
        cp "$run/last" "$state/last" || echo 'a reboot may repeat this run' >&2
    elif ! flock -n 9; then
        $queues || { echo 'the previous run has not ended' >&2; exit 1; }
        echo 'waiting for the previous run to end'
        flock 9
        now=$(date +%s)
    fi
    export deadline=$((time + grace))
}
