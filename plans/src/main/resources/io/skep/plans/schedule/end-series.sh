# shellcheck shell=sh
# Records in a repository that a series of a volume's snapshots has ended, unless it says so already. SeriesEnd explains the
# arguments. The repository's settings arrive on standard input, so that no process list shows them.
eval "$(cat)"
export LC_ALL=C TZ=UTC HOME="${HOME:-/root}"
name=$1 series=$2 time=$3 seals=$4
trap : HUP PIPE

# No call moves much data, and storage that hangs must not keep the loop below running for ever.
restic() { timeout 180 restic "$@"; }

# The marker comes first, because it does not need the repository alone.
end_series() {
    found=$(restic snapshots --no-lock --compact --host "$SKEP_TOPOLOGY" --tag "$name:ended,series:$series") || return
    if ! printf '%s\n' "$found" | grep -q '^[0-9a-f]\{8\}  '; then
        echo "skep has restored volume $name from this series. Later snapshots of it are of a host that was given up." |
            restic backup --quiet --stdin --stdin-filename README --time "$time" \
                --host "$SKEP_TOPOLOGY" --tag "$name:ended,series:$series" || return
    fi
    ! $seals || restic tag --host "$SKEP_TOPOLOGY" --tag "$name,series:$series" --remove "series:$series" --add "sealed:$series"
}

error=$(end_series 2>&1) && exit
case $error in *'already locked'*)
    # The lock of a host that has died becomes stale after 30 minutes. No restore should wait for that.
    (
        trap '' HUP
        for _ in $(seq 240); do
            restic unlock
            if end_series; then exit; fi
            sleep 15
        done
    ) < /dev/null > /dev/null 2>&1 &
    echo 'the repository is locked, and the host keeps trying for an hour' >&2
    exit 1 ;;
esac
printf '%s\n' "$error" | grep . | head -n 1 >&2
exit 1
