# shellcheck shell=bash
# Shared by the benchmarks on real hosts: a work directory, a test image, lab hosts and a stopwatch.
set -euo pipefail
home=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
skep=${SKEP:-$home/skep}
work=$(mktemp -d)
background=()

fail() {
    echo "$*" >&2
    exit 1
}

# quietly COMMAND...: shows the command's output only if it fails.
quietly() {
    "$@" >"$work/output" 2>&1 </dev/null || {
        tail -n 30 "$work/output" >&2
        fail "failed: $*"
    }
}

# seconds COMMAND...: prints the wall-clock time of a command.
seconds() {
    local start=${EPOCHREALTIME/[.,]/}
    quietly "$@"
    awk "BEGIN { printf \"%.2f\", (${EPOCHREALTIME/[.,]/} - $start) / 1000000 }"
}

# median NUMBER...: prints the middle number, or the lower of the two in the middle.
median() { printf '%s\n' "$@" | sort -n | sed -n "$((($# + 1) / 2))p"; }

# create_hosts COUNT DRIVER_SETTINGS [BLOCKS]: creates the lab hosts p0, p1 and so on, and waits until they have booted.
create_hosts() {
    local index
    mkdir -p "$work/hosts"
    cat >"$work/hosts/main.hcl" <<END
skep { name = "bench-$$" }
host "p" {
  count = $1
  name  = "p\${count.index}"
  driver "lab" {
    $2
  }
  ${3:-}
}
END
    quietly "$skep" -chdir="$work/hosts" apply -auto-approve
    addresses=()
    for ((index = 0; index < $1; index++)); do
        addresses+=("$(on -T -G "p$index" | awk '$1 == "hostname" { print $2 }')")
        # A container's systemd may finish booting as "degraded".
        on -n -o ConnectionAttempts=60 "p$index" 'systemctl is-system-running --wait >/dev/null || true'
    done
}

destroy_hosts() {
    if [ -d "$work/hosts" ]; then
        "$skep" -chdir="$work/hosts" destroy -auto-approve >"$work/output" 2>&1 ||
            fail "Hosts are left. Run: $skep -chdir=$work/hosts destroy"
        rm -r "$work/hosts"
    fi
}

# on [SSH_OPTION...] HOST COMMAND...: runs a command on a lab host.
on() { ssh -F "$work/hosts/.skep/ssh_config" "$@"; }

# address_list: prints the hosts' addresses as an HCL list.
address_list() { printf '[%s]' "$(printf '"%s", ' "${addresses[@]}")"; }

stop_background() {
    local process
    for process in "${background[@]}"; do
        kill "$process"
        wait "$process" || true # it was killed
    done
    background=()
}

trap 'stop_background; destroy_hosts; rm -rf "$work"' EXIT

quietly "$skep" version # builds skep if needed
quietly "$home/bin/lab-setup.sh"
# shellcheck source=bin/test-setup.sh
. "$home/bin/test-setup.sh"
quietly start_name_server
SKEP_LAB_DNS=$("$home/bin/name-server.sh" --address)
export SKEP_LAB_DNS
image=${WEB_TAR:-$work/web.tar}
[ -f "$image" ] || quietly sh "$home/examples/images/make-image.sh" "$image" web:1 busybox-static
