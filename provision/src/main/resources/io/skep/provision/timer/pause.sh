# shellcheck shell=sh disable=SC2154,SC2046,SC2086,SC2034
# Pauses the containers that can write to the volume $name, for at most $pause_limit seconds.
#
# The engine runs no health check in a container that it has paused, and Swarm leaves the task alone. A freeze through the cgroup or
# with SIGSTOP would fail the checks instead, and Swarm would kill the task.
#
# Each pause has a list of its containers in $run/paused, which the backup locks. Three parties unpause them: the backup, a guard
# process if the backup dies or the limit passes, and the next minute's run of this script if the guard has died too.
pause_limit=60 script=$(readlink -f "$0") list='' writers='' pauses=0 paused_at=0 overran=false

# One container may write to several volumes, and their copies share a disk, so the backups of a host take turns.
turn=${run%/*}/turn
take_turn() { exec 7> "$turn"; timeout 86400 flock 7 || fail 'the backup of another volume has not ended within a day'; }

# A container that ends meanwhile fails the inspection, which still prints the others.
running_writers() {
    all=$(containers --quiet --filter status=running) || return
    [ -z "$all" ] || docker inspect --format '{{.Name}}{{range .Mounts}}{{if and .RW (eq .Name "'"$name"'")}} writes{{end}}{{end}}' $all 2> /dev/null |
        sed -n '/^\/skep-keeper-[0-9]* /d; s/^\/\([^ ]*\) writes.*/\1/p'
}

list_states() { containers --format '{{.Names}} {{.State}}' | sort; }

# Fails unless the engine confirms that none of them is paused.
unpause() ( # LIST
    patience=30
    [ ! -s "$1" ] || docker unpause $(cat "$1") > /dev/null 2>&1 ||
        { left=$(docker ps --filter status=paused --format '{{.Names}}') && ! echo "$left" | grep -qxFf "$1"; }
)

release() { unpause "$1" && rm -f "$1"; } # LIST

guard() { # LIST
    trap '' HUP INT
    timeout $pause_limit flock "$1" true || { unpause "$1" || :; flock "$1" true; }
    release "$1"
}

# A unit of its own outlives a kill of the timer's unit.
start_guard() {
    { [ -d /run/systemd/system ] && systemd-run --quiet --collect /bin/sh "$script" guard "$list"; } ||
        { $(command -v setsid) sh "$script" guard "$list" & }
} < /dev/null > /dev/null 2>&1 6>&- 7>&- 8>&- 9>&-

centiseconds() { sed 's/ .*//; s/\.//' /proc/uptime; }

# `docker pause` inherits the lock, so the guard of a backup that is killed at this instant waits for it.
pause_writers() {
    pauses=$((pauses + 1)) list=$run/paused/$$-$pauses
    expected=$(list_states)
    writers=$(running_writers) || fail 'the engine does not respond'
    for each in $writers; do expected=$(echo "$expected" | awk -v writer="$each" '$1 == writer { $2 = "paused" } { print }'); done
    # The list is locked before another run can find it.
    { mkdir -p "$run/paused" && printf %s "$writers" > "$run/list" && exec 6< "$run/list" && flock 6 && mv "$run/list" "$list"; } ||
        fail "cannot write to $run, so nothing was paused"
    [ -z "$writers" ] || start_guard
    paused_at=$(centiseconds)
    [ -z "$writers" ] || (patience=30; docker pause $writers > /dev/null)
}

# The engine unpauses a container to stop it, and Swarm may start a task at any time.
are_writers_paused() { [ "$(list_states)" = "$expected" ]; }

resume_writers() {
    [ -n "$list" ] || return 0
    released=true
    release "$list" || released=false
    exec 6<&-
    list=''
    $released || return 1
    took=$(($(centiseconds) - paused_at))
    [ $took -lt $((pause_limit * 100)) ] || overran=true took=$((pause_limit * 100))
    [ -z "$writers" ] || echo "note: paused $(echo "$writers" | xargs) for $((took / 100)).$((took / 10 % 10)) seconds"
}

if [ "${1:-}" = guard ]; then guard "$2"; exit; fi
if [ -d "$run/paused" ]; then
    find "$run/paused" -type f | while read -r each; do ! flock -n "$each" true || release "$each" || :; done
fi
