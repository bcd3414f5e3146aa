#!/usr/bin/env bash
# bookkeeping.sh: what an apply of a fleet of 10,000 costs without its steps, beside the whole apply. The other shapes only make
# simulated hosts; a fleet's steps also install engines and join a swarm, which are simulated in the same process. Here the same
# command runs once more with steps that do nothing (IdleSkep). CPU seconds of the whole process, the median of RUNS runs in
# turn.
set -euo pipefail
home=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
. "$home/bin/setup.sh"
. "$home/bench/shapes.sh"
size=10000
runs=${RUNS:-5}

[ -x /usr/bin/time ] || install_packages "GNU time, which measures" time
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

"$home/skep" version >/dev/null # build first, if need be
installation=$home/cli/target/builds/$(cat "$home/cli/target/builds/current")
"$installation/runtime/bin/javac" -cp "$installation/lib/*" -d "$work/classes" "$home"/cli/system-tests/src/test/java/io/skep/cli/idle/Idle{Skep,Step,Rule}.java
# The launcher itself, so that the JVM has the same options and start-up cache.
idle_launcher="skep_installation='$installation'
$(sed "s|\"\$skep_class_path\" io.skep.cli.Main|\"\$skep_class_path:$work/classes\" io.skep.cli.idle.IdleSkep|" "$installation/libexec/launch.sh")"
[[ $idle_launcher == *IdleSkep* ]] || stop "the launcher no longer starts skep as this bench expects"

# applied NAME COMMAND...: adds "CPU-seconds journal-entries journal-bytes" of one apply to the file NAME.
applied() {
    local name=$1 folder=$work/fleet
    shift
    rm -rf "$folder"
    mkdir "$folder"
    ours fleet "$size" >"$folder/topology.hcl"
    /usr/bin/time -o "$work/time" -f '%U %S' "$@" -chdir="$folder" apply -auto-approve >"$work/output" 2>&1 ||
        { tail -n 20 "$work/output" >&2; stop "the apply failed ($name)"; }
    echo "$(awk '{ print $1 + $2 }' "$work/time") $(wc -lc <"$folder/.skep/state/journal-1.jsonl")" >>"$work/$name"
}

# row NAME TITLE
row() {
    sort -n "$work/$1" | awk -v title="$2" '{ seconds[NR] = $1; entries = $2; bytes = $3 } END {
        printf "| %s | %.2f | %.2f to %.2f | %d | %.1f |\n", title, seconds[int(NR / 2) + 1], seconds[1], seconds[NR], entries, bytes / 1e6
    }'
}

for ((run = 1; run <= runs; run++)); do
    echo "run $run of $runs" >&2
    applied whole "$home/skep"
    applied idle sh -c "$idle_launcher" "$home/skep"
    SKEP_CLI_ARGS_apply=-parallelism=1 applied alone sh -c "$idle_launcher" "$home/skep"
done

echo "| apply of a fleet of $size | CPU s | least to most | entries in the journal | MB of journal |"
echo "|---|--:|--:|--:|--:|"
row whole "with its steps, on simulated hosts"
row idle "with steps that do nothing"
row alone "the same one by one, so that no two share a write"
[ "$(cat "$work"/{whole,idle,alone} | awk '{ print $2 }' | sort -u | wc -l)" = 1 ] || stop "the journals differ in their entries"
