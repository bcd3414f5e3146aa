#!/usr/bin/env bash
# weight.sh: what the libraries of clouds cost who does not use them. Two copies of the installation are run, one with the drivers aws, google and
# jclouds and one without; rounds are interleaved, and the median counts.
set -euo pipefail
home=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
. "$home/bin/setup.sh"
. "$home/bench/timing.sh"
ready_engine

"$home/skep" version >/dev/null # build first, if need be
for copy in with without; do
    cp -a "$home/cli/target/builds/$(cat "$home/cli/target/builds/current")" "$work/$copy"
done
rm -r "$work/without/drivers"

for ((round = 0; round < rounds; round++)); do
    for copy in with without; do
        time_of "version-$copy" "$work/$copy/bin/skep" version
        time_of "plan-$copy" "$work/$copy/bin/skep" -chdir="$work/quickstart" plan
    done
done

echo "| command | ms without | ms with $(du -mc "$work"/with/drivers | awk 'END { print $1 }') MB of libraries |"
echo "|---|--:|--:|"
for command in version plan; do
    echo "| $command | $(median "$command-without") | $(median "$command-with") |"
done
