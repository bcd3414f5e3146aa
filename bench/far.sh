#!/usr/bin/env bash
# far.sh [RTT_MS...]: times skep on three hosts and 20 services, behind a proxy that delays SSH by each round-trip time.
# The ratio is the time that the last delay adds to the first, over what it adds to one `ssh HOST true`.
# shellcheck source=bench/lab.sh
. "$(dirname "${BASH_SOURCE[0]}")/lab.sh"
# shellcheck source=/dev/null
. "$home/bin/setup.sh"
find_jdk

[ $# -gt 0 ] || set -- 0 100
create_hosts 3 "with_engine = true" "engine { preload = [\"$image\"] }"

start_proxy() {
    local index
    mkfifo "$work/ports"
    "$JAVA_HOME/bin/java" "$home/cli/system-tests/src/test/java/io/skep/cli/bench/DelayProxy.java" "$1" "${addresses[@]}" >"$work/ports" &
    background+=($!)
    read -r -a ports <"$work/ports"
    rm "$work/ports"
    for index in 0 1 2; do
        sed -n "s/^${addresses[index]} /[127.0.0.1]:${ports[index]} /p" "$work/hosts/.skep/known_hosts"
    done >"$work/known_hosts"
}

write_topology() {
    rm -rf "$work/run"
    mkdir "$work/run"
    cat >"$work/run/main.hcl" <<END
variable "pause" { default = 1000 }
host "p" {
  count = 3
  name  = "p\${count.index}"
  driver "generic" {
    address     = "127.0.0.1"
    port        = [${ports[0]}, ${ports[1]}, ${ports[2]}][count.index]
    user        = "root"
    key         = "$work/hosts/.skep/keys/lab_ed25519"
    known_hosts = "$work/known_hosts"
  }
  engine {}
  swarm {
    role           = count.index == 0 ? "manager" : "worker"
    advertise_addr = $(address_list)[count.index]
  }
}
swarm {}
network "back" {}
service "s" {
  count             = 20
  image             = "web:1"
  resolve_image     = "never"
  args              = ["sleep", count.index == 0 ? var.pause : 1000]
  stop_grace_period = "1s"
  endpoint_mode     = "dnsrr"
  networks          = [network.back]
}
END
}

# measure LABEL RUNS COMMAND...: records the median time of a command.
measure() {
    local run median
    median=$(for ((run = 0; run < $2; run++)); do
        seconds "${@:3}" || exit
        echo
    done | sort -n | sed -n "$((($2 + 1) / 2))p")
    echo "$1|$median" >>"$work/times"
}

for delay in "$@"; do
    start_proxy "$delay"
    write_topology
    measure "First apply" 1 "$skep" -chdir="$work/run" apply -auto-approve
    measure "No-op plan" 3 "$skep" -chdir="$work/run" plan -detailed-exitcode
    measure "Status" 3 "$skep" -chdir="$work/run" status
    measure "Change one service" 1 "$skep" -chdir="$work/run" apply -auto-approve -var pause=2000
    measure "ssh HOST true" 5 ssh -F none -i "$work/hosts/.skep/keys/lab_ed25519" -o UserKnownHostsFile="$work/known_hosts" -p "${ports[0]}" root@127.0.0.1 true
    measure "Destroy" 1 "$skep" -chdir="$work/run" destroy -auto-approve
    stop_background
done

echo "| Work $(printf '| Seconds at %s ms ' "$@")| Ratio |"
echo "|---$(printf '|--:%.0s' "$@")|--:|"
awk -F '|' '
    !($1 in first) { order[++count] = $1; first[$1] = $2 }
    { cells[$1] = cells[$1] sprintf("| %.1f ", $2); added[$1] = $2 - first[$1] }
    END {
        unit = added["ssh HOST true"]
        for (i = 1; i <= count; i++) printf "| %s %s| %s |\n", order[i], cells[order[i]], (unit > 0 ? sprintf("%.1f", added[order[i]] / unit) : "-")
    }' "$work/times"
