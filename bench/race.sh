#!/usr/bin/env bash
# race.sh [engine|bare|slow]...: times five booted hosts to a converged swarm, with skep and with unchecked parallel shells.
# "engine" hosts have the engine installed, "bare" hosts hold its package files, and "slow" hosts download them at 20 Mbit/s in all.
# Every run gets new hosts, which are created outside the timed part. RUNS=3 prints the median of three runs.
# shellcheck source=bench/lab.sh
. "$(dirname "${BASH_SOURCE[0]}")/lab.sh"
# shellcheck source=/dev/null
. "$home/bin/setup.sh"
find_jdk

with_shells() {
    local host manager_token worker_token
    for host in p0 p1 p2 p3 p4; do
        on "$host" 'command -v dockerd || {
                apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -yqq --no-install-recommends docker.io
            } </dev/null; docker load -q' <"$image" &
    done
    wait
    on p0 docker swarm init --advertise-addr "${addresses[0]}"
    manager_token=$(on p0 docker swarm join-token -q manager)
    worker_token=$(on p0 docker swarm join-token -q worker)
    for host in p1 p2; do on "$host" docker swarm join --token "$manager_token" "${addresses[0]}:2377" & done
    for host in p3 p4; do on "$host" docker swarm join --token "$worker_token" "${addresses[0]}:2377" & done
    wait
    on p0 'docker network create -d overlay showcase && docker service create -q --no-resolve-image --detach=false \
        --name web --replicas 4 --endpoint-mode dnsrr --network showcase web:1 sleep 1000'
}

with_skep() {
    rm -rf "$work/run"
    mkdir "$work/run"
    cat >"$work/run/main.hcl" <<END
host "p" {
  count = 5
  name  = "p\${count.index}"
  driver "generic" {
    address     = $(address_list)[count.index]
    user        = "root"
    key         = "$work/hosts/.skep/keys/lab_ed25519"
    known_hosts = "$work/hosts/.skep/known_hosts"
  }
  engine { preload = ["$image"] }
  swarm { role = count.index < 3 ? "manager" : "worker" }
}
swarm {}
network "showcase" {}
service "web" {
  image         = "web:1"
  resolve_image = "never"
  args          = ["sleep", "1000"]
  replicas      = 4
  endpoint_mode = "dnsrr"
  networks      = [network.showcase]
}
END
    # The package cache starts empty, and is warm for a second run.
    XDG_CACHE_HOME=$work/cache "$skep" -chdir="$work/run" apply -auto-approve
}

use_slow_mirror() {
    local gateway mirror port host
    gateway=$(on -n p0 ip -4 route show default | cut -d ' ' -f 3)
    mirror=$(on -n p0 cat /etc/apt/sources.list | sed -nE '1s|.*http://([^/]+)/.*|\1|p')
    mkfifo "$work/port"
    "$JAVA_HOME/bin/java" "$home/cli/system-tests/src/test/java/io/skep/cli/bench/SlowMirror.java" "$gateway" "$mirror" 20 >"$work/port" &
    background+=($!)
    read -r port <"$work/port"
    rm "$work/port"
    for host in p0 p1 p2 p3 p4; do
        on -n "$host" "rm /var/cache/apt/archives/*.deb
            echo 'Acquire::http::Proxy \"http://$gateway:$port\";' >/etc/apt/apt.conf.d/99-slow"
    done
}

# race HOSTS METHOD: sets elapsed to the time of one run on new hosts.
race() {
    local result
    create_hosts 5 "with_engine = $([ "$1" = engine ] && echo true || echo false)"
    [ "$1" != slow ] || use_slow_mirror
    elapsed=$(seconds "with_$2")
    result=$(on -n p0 "docker node ls -q | wc -l; docker service ls --format '{{.Replicas}}'" | xargs)
    [ "$result" = "5 4/4" ] || fail "$2 did not converge: $result"
    stop_background
    destroy_hosts
}

# row HOSTS METHOD LABEL
row() {
    local run times=()
    for ((run = 0; run < ${RUNS:-1}; run++)); do
        [[ $3 == *warm* ]] || rm -rf "$work/cache"
        race "$1" "$2"
        times+=("$elapsed")
    done
    elapsed=$(median "${times[@]}")
    [ "$2" = skep ] || baseline=$elapsed
    awk "BEGIN { printf \"| $1 | $3 | %.1f | %.2f |\n\", $elapsed, $elapsed / $baseline }"
}

[ $# -gt 0 ] || set -- engine bare slow
echo "| Hosts | Method | Seconds | Ratio |"
echo "|---|---|--:|--:|"
for hosts in "$@"; do
    [[ $hosts =~ ^(engine|bare|slow)$ ]] || fail "usage: race.sh [engine|bare|slow]..."
    row "$hosts" shells shells
    row "$hosts" skep skep
    [ "$hosts" != slow ] || row "$hosts" skep "skep, warm cache"
done
