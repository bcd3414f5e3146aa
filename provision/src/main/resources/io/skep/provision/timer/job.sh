# shellcheck shell=sh disable=SC2154,SC2153,SC2034
# Starts the scheduled job $job, on every manager. One update of the service both claims the time and starts the run, and Raft accepts
# only one update of each version. The managers then watch the run, record its result and make the job idle. Otherwise the next leader
# would repeat its failed tasks. JobLabels explains the variables in capitals.
#
# This uses the Engine API, because Docker's CLI cannot name a version. Nor does it print a spec as it is: it adds defaults, and drops
# the fields of a newer engine.
patience=30
# Only a run on demand reports the job's fate in its exit code. A timer's would leave a failed unit behind.
if [ "${1:-}" = now ]; then no_success=1; else no_success=0; fi
constraints='/Spec/TaskTemplate/Placement/Constraints/*'

# Sets $body. The FIFO never ends, because the engine cancels a request whose sender has closed its side.
api() { # METHOD PATH [JSON]
    [ -p "$run/request" ] || mkfifo "$run/request"
    printf '%s %s HTTP/1.0\r\nContent-Type: application/json\r\nContent-Length: %s\r\n\r\n%s' \
        "$1" "$2" "$(printf %s "${3:-}" | wc -c)" "${3:-}" > "$run/request" &
    answer=$(docker system dial-stdio <> "$run/request") || answer=
    kill $! 2> /dev/null || :
    body=$(printf '%s\n' "$answer" | tail -n 1)
    case $answer in
        HTTP/1.?' 200'*) ;;
        HTTP/1.?' 404'*) echo "the swarm has no service $job"; exit $no_success ;;
        *) case $body in '' | *'out of sequence'*) ;; *) echo "$body" >&2 ;; esac; return 1 ;;
    esac
}

# Prints each token of the JSON in $body unchanged, after a path and a tab, and fails if the JSON is cut short. The path is that of the
# value, such as /Spec/Name, with * for an array's element. A key or a punctuation mark has the path of its object or array.
parse() {
    printf '%s\n' "$body" | grep -oE '"([^"\\]|\\.)*"?|[][{}:,]|[^][{}:," ]+' | awk '
        BEGIN { depth = 0 }
        { path = container[depth] }
        previous == ":" { path = path "/" key }
        is_array[depth] && $0 != "," && $0 != "]" { path = path "/*" }
        $0 == ":" { key = substr(previous, 2, length(previous) - 2) }
        $0 == "{" || $0 == "[" { container[++depth] = path; is_array[depth] = $0 == "[" }
        $0 == "}" || $0 == "]" { depth-- }
        { print path "\t" $0; previous = $0 }
        END { if (depth != 0 || (previous != "}" && previous != "]")) exit 1 }' ||
        { echo "the engine's answer is incomplete" >&2; return 1; }
}

# Prints the service's values at a path. A string loses its quotes, and keeps its escapes.
value() { printf '%s\n' "$service" | awk -F '\t' -v path="$1" '$1 == path { sub(/^"/, "", $2); sub(/"$/, "", $2); print $2 }'; }
label() { value "/Spec/Labels/$1"; }

# Sends the spec back, with no token changed but a label's value and what makes the job idle or not.
update() { # LABEL TEXT COMPLETIONS OLD-CONSTRAINT NEW-CONSTRAINT
    spec=$(printf '%s\n' "$service" |
        text="\"$2\"" awk -F '\t' -v label="/Spec/Labels/$1" -v completions="$3" -v constraints="$constraints" -v old="\"$4\"" -v new="\"$5\"" '
            $1 == label { $2 = ENVIRON["text"] }
            $1 == "/Spec/Mode/ReplicatedJob/TotalCompletions" { $2 = completions }
            $1 == constraints && $2 == old { $2 = new }
            index($1 "/", "/Spec/") == 1 { printf "%s", $2 }') || return 1
    api POST "/services/$id/update?version=$version" "$spec"
}

# Prints "busy", "complete", or "failed" and why. A node that is down never reports the end of its tasks. The swarm retries the
# failing tasks of a job with several slots without end, so a slot that has failed too often is given up.
verdict() {
    nodes=$(docker node ls --format '{{.ID}}={{.Status}}') &&
        api GET "/tasks?filters=%7B%22service%22:%5B%22$id%22%5D%7D" && tasks=$(parse) || return 1
    printf '%s\n' "$tasks" | nodes=$nodes awk -F '\t' -v current="$iteration" -v total="$total" -v retries="${retries:-0}" '
        { gsub(/"/, "", $2); task[substr($1, 4)] = $2 }
        $1 == "/*" && $2 == "{" { split("", task) }
        $1 == "/*" && $2 == "}" {
            state = task["Status/State"]; reason = task["Status/Err"]; node = task["NodeID"]
            slot = total == "" ? node : task["Slot"]
            live = state !~ /complete|shutdown|failed|rejected|remove|orphaned/ &&
                !(state ~ /new|pending/ && task["DesiredState"] ~ /shutdown|remove/)
            if (live && node != "" && index(ENVIRON["nodes"], node "=Down")) { live = 0; reason = "its node went down" }
            if (task["JobIteration/Index"] + 0 != current + 0) { earlier += live; next }
            slots[slot] = 1; running[slot] += live
            if (state == "complete") complete[slot] = 1
            else if (!live) { failures[slot]++; if (reason != "") error = reason }
        }
        END {
            for (slot in slots) {
                count++; done += complete[slot]
                if (failures[slot] < 3 || failures[slot] <= retries + 0) earlier += running[slot]
            }
            gsub("[^A-Za-z0-9 ():,._/-]", "", error)
            if (earlier) print "busy"
            else if (count && done >= (total == "" ? count : total + 0)) print "complete"
            else print "failed " (error != "" ? substr(error, 1, 200) : count ? "it was stopped" : "no node can run it")
        }'
}

# Exits by the recorded result, which another manager may have been the first to write.
end_run() {
    result=$(label "$RESULT")
    [ -n "$reported" ] || [ $no_success = 0 ] || echo "$job: ${result#* }"
    case $result in "$started failed"*) exit $no_success ;; *) exit 0 ;; esac
}

start_run() {
    [ "$replicas" -gt 0 ] || exit 0
    [ "$started" -lt "$time" ] || end_run
    [ "$(date +%s)" -lt "$deadline" ] || { echo 'skipped, because it is too late to start'; exit $no_success; }
    result=$(verdict) || return 1
    [ "$result" != busy ] || return 0
    update "$STARTED" "$time" "$replicas" "$IDLE" "$RUNNING" || return 1
    echo "started $job"
    pause=1
}

# A run may only seem to have failed, between two of its tasks.
watch_run() {
    result=$(verdict) || return 1
    case $result in
        busy) doubted=; return 0 ;;
        failed*) [ "$doubted" = "$version" ] || { doubted=$version pause=3; return 0; } ;;
        complete) ;;
        *) echo "$result"; return 1 ;;
    esac
    # The swarm is about to remove the tasks of a global job, and their logs.
    [ -n "$total" ] || docker service logs --tail 100 "$id" || :
    update "$RESULT" "$started $result" 0 "$RUNNING" "$IDLE" || return 1
    echo "$job: $result"
    # Only one manager's update is accepted, so each run has one ping.
    # PingTemplate fills this slot, or leaves it out.
    __PING__
    pause=0 reported=true
}

# Takes one step, and exits when there is no further one.
step() {
    api GET "/services/$job" && service=$(parse) || return 1
    if [ "$(label "$SCHEDULE") $(label "$TIME_ZONE")" != "$schedule" ]; then
        echo "$job does not have the schedule $schedule"; exit $no_success
    fi
    id=$(value /ID) version=$(value /Version/Index) iteration=$(value /JobStatus/JobIteration/Index)
    total=$(value /Spec/Mode/ReplicatedJob/TotalCompletions) retries=$(value /Spec/TaskTemplate/RestartPolicy/MaxAttempts)
    started=$(label "$STARTED") replicas=$(label "$REPLICAS")
    if [ "$total" = 0 ] || value "$constraints" | grep -qxF "$IDLE"; then start_run; else watch_run; fi
}

pause=1 errors=0 doubted='' reported=
while :; do
    if step; then errors=0; else errors=$((errors + 1)); fi
    [ $errors -lt 25 ] || { echo "gave up on $job" >&2; exit 1; }
    sleep $pause
    [ $pause -ge 20 ] || pause=$((pause + 1))
done
