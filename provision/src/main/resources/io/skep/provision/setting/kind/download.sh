# shellcheck shell=sh disable=SC2154
# The kind download. See transaction.sh.

# stage_download PATH URL SHA256
stage_download() {
    stage "$1"
    echo "fetching $2"
    if has curl; then
        curl -gfsSL --retry 3 --connect-timeout 30 --speed-limit 1 --speed-time 120 -o "$staged" "$2"
    else
        wget -q -T 120 -O "$staged" "$2"
    fi || die "cannot fetch $2"
    found=$(sha256sum < "$staged")
    [ "$found" = "$3  -" ] || die "$2 has the SHA-256 ${found%% *}, not $3"
}
