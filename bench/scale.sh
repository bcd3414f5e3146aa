#!/usr/bin/env bash
# scale.sh [HOSTS:SERVICES...]: measures the time and memory of a no-op plan on real hosts, as the median of three runs.
# The services have no replicas: a plan reads their specs, and hundreds of containers would only load this machine.
# shellcheck source=bench/lab.sh
. "$(dirname "${BASH_SOURCE[0]}")/lab.sh"
[ -x /usr/bin/time ] || fail "This benchmark needs GNU time. Run: apt-get install time"

[ $# -gt 0 ] || set -- 2:20 2:200 20:20
echo "| Hosts | Services | Seconds | CPU seconds | Memory, MB |"
echo "|--:|--:|--:|--:|--:|"
mkdir "$work/hosts"
for size in "$@"; do
    cat >"$work/hosts/main.hcl" <<END
skep { name = "bench-$$" }
host "p" {
  count = ${size%:*}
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
    rm -f "$work/times"
    for _ in 1 2 3; do
        quietly /usr/bin/time -a -o "$work/times" -f '%e %U %S %M' "$skep" -chdir="$work/hosts" plan -detailed-exitcode
    done
    sort -n "$work/times" | awk -v size="${size/:/ | }" 'NR == 2 { printf "| %s | %.1f | %.1f | %d |\n", size, $1, $2 + $3, $4 / 1024 }'
done
