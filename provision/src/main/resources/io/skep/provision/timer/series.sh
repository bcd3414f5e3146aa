# shellcheck shell=sh disable=SC2154
# Fails if skep has restored the volume elsewhere and ended this copy's series, as SeriesEnd explains.
require_open_series() {
    try snapshots --no-lock --compact --host "$topology" --tag "$name:ended${series:-,series:0}" > /dev/null
    marker=$(sed -n 's/^\([0-9a-f]\{8\}\)  .*/\1/p' "$run/log" | head -n 1)
    [ -z "$marker" ] ||
        fail "this copy is stranded, because the volume was restored elsewhere. If it is in use after all, run: restic forget $marker"
}
