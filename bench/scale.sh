#!/usr/bin/env bash
# scale.sh [HOSTS:SERVICES...]: measures the time and memory of a no-op plan on real hosts, as the median of three runs.
# The baseline runs `ssh HOST docker info` on all hosts at once.
# The services have no replicas: a plan reads their specs, and hundreds of containers would only load this machine.
# shellcheck source=bench/lab.sh
. "$(dirname "${BASH_SOURCE[0]}")/lab.sh"
[ -x /usr/bin/time ] || fail "This benchmark needs GNU time. Run: apt-get install time"

ask_all_engines() {
    local host requests=()
    for ((host = 0; host < $1; host++)); do
        on -n "p$host" docker info &
        requests+=($!)
    done
    for host in "${requests[@]}"; do wait "$host" || return; done
}

[ $# -gt 0 ] || set -- 2:20 2:200 20:20
echo "| Hosts | Services | Seconds | CPU seconds | Memory, MB | Baseline, seconds | Ratio |"
echo "|--:|--:|--:|--:|--:|--:|--:|"
mkdir "$work/hosts"
for size in "$@"; do
    cat >"$work/hosts/main.hcl" <<END
skep { name = "bench-$$" }
host "p" {
  count = ${size%:*}
  name  = "p\${count.index}"
  driver "lab" { with_engine = true }
  engine {}
  swarm { role = count.index == 0 ? "manager" : "worker" }
}
swarm {}
service "s" {
  count         = ${size#*:}
  image         = "web:1"
  resolve_image = "never"
  replicas      = 0
}
END
    quietly "$skep" -chdir="$work/hosts" apply -auto-approve
    rm -f "$work/times" "$work/baselines"
    for _ in 1 2 3; do
        quietly /usr/bin/time -a -o "$work/times" -f '%e %U %S %M' "$skep" -chdir="$work/hosts" plan -detailed-exitcode
        { seconds ask_all_engines "${size%:*}" && echo; } >>"$work/baselines"
    done
    paste <(sort -n "$work/times") <(sort -n "$work/baselines") |
        awk -v size="${size/:/ | }" 'NR == 2 { printf "| %s | %.1f | %.1f | %d | %.1f | %.2f |\n", size, $1, $2 + $3, $4 / 1024, $5, $1 / $5 }'
done
