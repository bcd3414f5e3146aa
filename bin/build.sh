#!/bin/sh
# Builds skep for ./skep: without tests and guards (./dev has those), into a folder of its own, so that a skep that is
# running meanwhile keeps its jars. Names that folder in cli/target/builds/current.
set -eu
home=$(cd "$(dirname "$0")/.." && pwd)
. "$home/bin/setup.sh"

builds=$home/cli/target/builds
mkdir -p "$builds"

# One build at a time; who waited for another's build takes that one. macOS has no flock, and builds without the lock.
before=$(cat "$builds/current" 2>/dev/null || echo none)
exec 9>"$builds/lock"
if command -v flock >/dev/null 2>&1; then flock 9; fi
[ "$before" = "$(cat "$builds/current" 2>/dev/null || echo none)" ] || exit 0

find_jdk
find_maven
touch "$builds/begun"
say "building (the first time Maven also fetches its libraries)"
build_jars -Dquick -Dmaven.test.skip=true >&2 || stop "the build failed; see the output above"

build=$(date +%s)
"$home/bin/stage.sh" target/quick "$builds/$build" link

echo "$build" >"$builds/current.new"
touch -r "$builds/begun" "$builds/current.new"
mv "$builds/current.new" "$builds/current"

# The last build but one may still be running; older ones go.
for old in "$builds"/[0-9]*; do
    [ "$old" = "$builds/$build" ] || [ "$old" = "$builds/$before" ] || rm -rf "$old"
done
say "built"
