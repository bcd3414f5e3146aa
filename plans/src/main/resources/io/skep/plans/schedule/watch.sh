# shellcheck shell=sh disable=SC2154,SC2034,SC2046,SC2086
# Runs restic under watch, because it retries a failed request for up to 15 minutes, and waits for an answer for ever. The limits
# apply to the time without progress, never to the whole run. The caller defines report_trouble, which gets each change of the cause.

# After $brief seconds of errors or silence, a run ends that has nothing to lose yet, or whose storage is full. Any other run outlasts
# a short outage, and ends after $lengthy seconds of silence. Silence is reported after $notice seconds.
brief=45 lengthy=900 notice=30 interval=3 invested=false watched=''

# A command that must keep succeeding during a run, and otherwise sets $cause.
condition=:

# Sets $clock to seconds that no change of the date affects.
read_clock() { IFS=' ' read -r clock _ < /proc/uptime; clock=${clock%.*}; }

# Prints a process and its descendants, such as ssh or rclone.
family() (
    set +f
    cat /proc/[0-9]*/stat 2> /dev/null | awk -v top="$1" '{ id = $1; sub(/.*\) /, ""); parent[id] = $2 }
        END { for (id in parent) { for (up = id; up != top && up in parent; ) up = parent[up]; if (up == top) print id } }'
)

# Prints the kilobytes that the watched processes have read and written, or nothing if the kernel does not count them.
count_traffic() {
    for member in $(family "$watched"); do cat "/proc/$member/io" 2> /dev/null || :; done |
        awk '/^(rchar|wchar|read_bytes):/ { sum += $2 } END { if (NR) printf "%.0f\n", sum / 1024 }'
}

# Prints the error of a request that restic is still retrying. It can do without a lock or a snapshot that has vanished, and without a removal.
failing_request() { # LOG
    awk '/^(Remove\(|Load\(<(lock|snapshot))/ { next }
        (at = index($0, " returned error, retrying after ")) { request = substr($0, 1, at); sub(/.* retrying after [^ ]* /, ""); error[request] = $0; last = request }
        (at = index($0, " operation successful after ")) { delete error[substr($0, 1, at)] }
        END { if (last in error) print error[last]; else for (request in error) { print error[request]; exit } }' "$1" | cut -c 1-250
}

means_full() { printf '%s\n' "$1" | grep -Eiq 'no space left|insufficient ?storage|\(507\)|quota ?exceeded|storage ?full|minimum free (disk|drive)|cap exceeded'; }

# Sets $cause to what keeps restic from working, if anything, and fails once it has lasted too long.
examine() { # LOG
    traffic=$(count_traffic)
    # Progress lines and the renewal of the lock are traffic too, but less than this in $notice seconds.
    if [ -z "$traffic" ] || [ $((traffic - mark)) -ge 16 ] || [ "$traffic" -lt "$mark" ]; then
        mark=${traffic:-0} marked=$clock moved=$clock
    elif [ $((clock - marked)) -ge $notice ]; then
        mark=$traffic marked=$clock
    fi
    error=$(failing_request "$1") cause='' allowed=$brief
    ! $invested || allowed=$lengthy
    if [ -z "$error" ]; then
        worked=$clock
        [ $((clock - moved)) -lt $notice ] || cause='no data has moved, so the storage or a disk does not answer'
    elif means_full "$error"; then
        cause="the storage is full: $error"
        [ $((clock - worked)) -lt $notice ] || return 1
    else
        cause="the storage fails: $error"
        $invested || [ $((clock - worked)) -lt $brief ] || return 1
    fi
    [ $((clock - moved)) -lt $allowed ]
}

# An interrupt lets restic remove its lock. Nothing waits for the end, because a process on a hung mount may survive any signal.
end_watched() {
    [ -n "$watched" ] || return 0
    members=$(family "$watched")
    kill -INT "$watched" 2> /dev/null || :
    for _ in 1 2 3 4 5; do ! kill -0 "$watched" 2> /dev/null || sleep 1; done
    ! kill -0 "$watched" 2> /dev/null || kill -KILL $members 2> /dev/null || :
    watched=
}

relay() { # LOG
    written=$(wc -l < "$1")
    [ "$written" -le "$shown" ] || sed -n "$((shown + 1)),${written}p" "$1"
    shown=$written
}

# Runs a command, prints its output, and keeps that in LOG. Sets $status, and $cause if the command had to be ended.
watch() { # LOG COMMAND...
    output=$1
    shift
    : > "$output"
    "$@" < /dev/null >> "$output" 2>&1 6>&- 7>&- 8>&- 9>&- &
    watched=$! shown=0 mark=0 cause='' told='' pause=0.05 status=0
    read_clock
    examined=$clock marked=$clock moved=$clock worked=$clock
    while kill -0 "$watched" 2> /dev/null; do
        sleep $pause 2> /dev/null || sleep 1
        $condition || { end_watched; status=124; break; }
        read_clock
        [ $((clock - examined)) -ge $interval ] || continue
        examined=$clock pause=0.25
        relay "$output"
        examine "$output" || { end_watched; status=124; break; }
        [ "$cause" = "$told" ] || report_trouble "$cause"
        told=$cause
    done
    if [ -n "$watched" ]; then
        wait "$watched" || status=$?
        watched='' cause=''
        relay "$output"
    fi
    [ -z "$told" ] || report_trouble ''
}
