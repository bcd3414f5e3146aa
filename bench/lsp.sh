#!/usr/bin/env bash
# lsp.sh: the time from an edit of examples/shop to its diagnostics in a warm language server, beside skep validate of the same
# installation. Rounds are interleaved, each with a new server; the medians count.
set -euo pipefail
home=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
. "$home/bin/setup.sh"
. "$home/bench/timing.sh"

"$home/skep" version >/dev/null # build first, if need be
installation=$home/cli/target/builds/$(cat "$home/cli/target/builds/current")
skep=$installation/bin/skep
libraries="$installation/lib/*:$installation/lib/lsp/*"
"$installation/runtime/bin/javac" -cp "$libraries" -d "$work/classes" \
    "$home"/cli/system-tests/src/test/java/io/skep/cli/{bench/EditSpeed,lsp/EditorClient}.java
cp -R "$home/examples/shop" "$work/shop"

for ((round = 0; round < 3; round++)); do
    for ((run = 0; run < rounds / 3; run++)); do time_of validate "$skep" -chdir="$work/shop" validate; done
    # The client's compiler would take processor time from the server.
    "$installation/runtime/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "$work/classes:$libraries" \
        io.skep.cli.bench.EditSpeed "$skep" "$work/shop/main.hcl" >>"$work/edit.times"
done

awk -v edit="$(median edit)" -v validate="$(median validate)" 'BEGIN {
    printf "%-34s %4d ms\n", "skep validate", validate
    printf "%-34s %4d ms   %.3f of validate (target 0.1)   %s\n", "from an edit to its diagnostics", edit, edit / validate,
        edit * 10 <= validate ? "met" : "NOT MET" }'
