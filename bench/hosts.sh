#!/usr/bin/env bash
# hosts.sh [NUMBER...]: how long lab hosts take from nothing to an engine that runs, all of a number at once: elapsed seconds, and how many of this
# machine's cores were busy meanwhile, on average and with whatever else runs here. The launcher and the host image are made before. Nothing is left.
# CPUS=0.15 gives each host so much of a core and no more, as if it had a slow one of its own.
set -euo pipefail
home=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
. "$home/bin/setup.sh"
numbers=${*:-1 10}

"$home/skep" version >/dev/null # build first, if need be
ready_engine
ready_image_builder
"$home/bin/lab-image.sh" bookworm >/dev/null
work=$(mktemp -d)
made=

# Takes the hosts down; where that fails, the folder stays, since it knows them.
destroy_hosts() {
    [ -z "$made" ] || "$home/skep" -chdir="$made" destroy -auto-approve >"$work/output" 2>&1 ||
        { tail -n 20 "$work/output" >&2; trap - EXIT; stop "some hosts were not destroyed; run: $home/skep -chdir=$made destroy"; }
    made=
}
trap 'destroy_hosts; rm -rf "$work"' EXIT

# busy: the seconds that all cores together have worked since this machine was started.
busy() { awk -v ticks="$(getconf CLK_TCK)" '$1 == "cpu" { printf "%.2f", ($2 + $3 + $4 + $7 + $8) / ticks }' /proc/stat; }

# row NUMBER: makes so many hosts, prints their row, and takes them down.
row() {
    local begun ended busy_before busy_after
    made=$work/$1
    mkdir "$made"
    printf 'skep {\n  name = "bench-%d-%d"\n}\n\nhost "lab" {\n  count = %d\n  driver "lab" { cpus = %s }\n  engine {}\n}\n' $$ "$1" "$1" "${CPUS:-null}" >"$made/main.hcl"
    busy_before=$(busy)
    begun=${EPOCHREALTIME/[.,]/}
    "$home/skep" -chdir="$made" apply -auto-approve >"$work/output" 2>&1 ||
        { tail -n 20 "$work/output" >&2; stop "$1 hosts could not be created; see the output above"; }
    ended=${EPOCHREALTIME/[.,]/}
    busy_after=$(busy)
    awk -v hosts="$1" -v took="$(((ended - begun) / 1000))" -v worked="$busy_before $busy_after" -v cores="$(nproc)" 'BEGIN {
        split(worked, at, " ")
        printf "| %d | %.1f | %.1f of %d |\n", hosts, took / 1000, (at[2] - at[1]) * 1000 / took, cores }'
    destroy_hosts
}

echo "| hosts | seconds | cores |"
echo "|--:|--:|--:|"
for number in $numbers; do
    row "$number"
done
