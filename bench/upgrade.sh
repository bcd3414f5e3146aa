#!/usr/bin/env bash
# upgrade.sh [script|skep]...: upgrades the engines of three managers and two workers from Debian trixie's to sid's,
# under HTTP load, with skep and with a plain drain-upgrade-activate script. Every run gets new hosts.
# shellcheck source=bench/lab.sh
. "$(dirname "${BASH_SOURCE[0]}")/lab.sh"
hosts=(p4 p3 p2 p1 p0)

create_swarm() {
    local host
    mkdir "$work/hosts"
    cat >"$work/hosts/service.hcl" <<END
variable "engine" { default = null }
swarm {}
service "web" {
  image             = "web:1"
  resolve_image     = "never"
  command           = ["/bin/sh", "-c", "echo ok > /tmp/index.html && exec httpd -f -p 80 -h /tmp"]
  replicas          = 2
  endpoint_mode     = "dnsrr"
  stop_grace_period = "1s"
  port {
    target    = 80
    published = 8080
    mode      = "host"
  }
  update { order = "start-first" }
}
END
    create_hosts 5 $'system = "debian:trixie"\nwith_engine = true' "engine {
    version = var.engine
    preload = [\"$image\"]
  }
  swarm { role = count.index < 3 ? \"manager\" : \"worker\" }"
    for host in "${hosts[@]}"; do
        on "$host" sh -e >"$work/output" <<'END'
sed 's/trixie/sid/g' /etc/apt/sources.list >/etc/apt/sources.list.d/sid.list
echo 'Acquire::Check-Valid-Until "false";' >/etc/apt/apt.conf.d/99-valid
printf 'Package: *\nPin: release a=unstable\nPin-Priority: 100\n\n' >/etc/apt/preferences.d/sid
printf 'Package: docker.io docker-cli containerd runc\nPin: release a=unstable\nPin-Priority: 500\n' >>/etc/apt/preferences.d/sid
apt-get -q update
END
    done
    version=$(on -n p0 apt-cache madison docker.io | sed -nE '1s/^[^|]*\| *([0-9]+\.[0-9]+).*/\1/p')
}

with_script() {
    local host manager
    for host in "${hosts[@]}"; do
        manager=$([ "$host" = p0 ] && echo p1 || echo p0)
        on "$manager" docker node update --availability drain "$host" || return
        on "$host" sh -e <<'END' || return
while [ -n "$(docker ps -q)" ]; do sleep 0.2; done
DEBIAN_FRONTEND=noninteractive apt-get install -yqq --no-install-recommends docker.io docker-cli containerd runc </dev/null
systemctl restart docker
END
        on "$manager" "until docker node update --availability active $host &&
            docker node inspect -f '{{.Status.State}}' $host | grep -q ready; do sleep 0.5; done" || return
    done
}

with_skep() { "$skep" -chdir="$work/hosts" apply -auto-approve -var "engine=$version"; }

# A request fails if no host serves it, as behind a load balancer that tries the next host.
send_requests() {
    local address result
    while sleep 0.1; do
        result=failed
        for address in "${addresses[@]}"; do
            if curl -sf --noproxy '*' -m 2 -o /dev/null "http://$address:8080/"; then
                result=ok
                break
            fi
        done
        echo "$result"
    done
}

# Prints the time and the drained nodes twice a second, from the first manager that answers.
watch_drains() {
    local manager nodes
    while sleep 0.5; do
        for manager in p0 p1 p2; do
            if nodes=$(timeout 2 docker exec "bench-$$-$manager" docker node ls --format '{{.Hostname}} {{.Availability}}' 2>/dev/null); then
                echo "${EPOCHREALTIME/,/.} $(awk '$2 != "Active"' <<<"$nodes" | wc -l)"
                break
            fi
        done
    done
}

[ $# -gt 0 ] || set -- script skep
echo "| Method | Seconds | Seconds drained, per node | Failed requests |"
echo "|---|--:|--:|--:|"
for method in "$@"; do
    [ "$method" = script ] || [ "$method" = skep ] || fail "usage: upgrade.sh [script|skep]..."
    create_swarm
    send_requests >"$work/requests" &
    background+=($!)
    watch_drains >"$work/drains" &
    background+=($!)
    elapsed=$(seconds "with_$method")
    stop_background
    for host in "${hosts[@]}"; do
        [[ $(on -n "$host" docker version -f '{{.Server.Version}}') == "$version"* ]] || fail "$method did not upgrade $host"
    done
    printf '| %s | %.0f | %s | %s |\n' "$method" "$elapsed" \
        "$(awk 'NR > 1 { total += ($1 - time) * drained } { time = $1; drained = $2 } END { printf "%.1f", total / 5 }' "$work/drains")" \
        "$(awk '$1 == "failed" { failed++ } END { printf "%d of %d", failed, NR }' "$work/requests")"
    destroy_hosts
done
