#!/usr/bin/env bash
# volume.sh [FILES]: moves a volume of 2,000 files of 1 MB between two hosts while its service keeps rewriting 1% of them, with skep
# and by stopping the service, copying with rsync and starting it. The service notes the time ten times a second, and its pause is
# the longest gap in those notes.
# shellcheck source=bench/lab.sh
. "$(dirname "${BASH_SOURCE[0]}")/lab.sh"
files=${1:-2000}
data=/var/lib/docker/volumes/data/_data

create_hosts 2 $'system = "debian:trixie"\nwith_engine = true' "
  engine { preload = [\"$image\"] }
  swarm { role = count.index == 0 ? \"manager\" : \"worker\" }"

cat >"$work/hosts/volume.hcl" <<END
volume "data" { host = host.p[0] }
service "writer" {
  image         = "web:1"
  resolve_image = "never"
  endpoint_mode = "dnsrr"
  args = ["sh", "-c", <<-SCRIPT
    trap exit TERM
    while :; do
      cut -d ' ' -f 1 /proc/uptime >> /data/times
      n=\$(((n + 1) % $((files / 20))))
      [ \$((n % 5)) != 0 ] || dd if=/dev/urandom of=/data/file\$((n / 5)) bs=1M count=1 conv=notrunc 2> /dev/null
      sleep 0.1
    done
  SCRIPT
  ]
  mount {
    source = volume.data.name
    target = "/data"
  }
}
END
quietly "$skep" -chdir="$work/hosts" apply -auto-approve

# move FROM TO: prints skep's peak memory in MB.
move() {
    sed -i "s/host.p\[$1\]/host.p[$2]/" "$work/hosts/volume.hcl"
    on -n "p$1" "sync; : > $data/times"
    quietly /usr/bin/time -o "$work/memory" -f %M "$skep" -chdir="$work/hosts" apply -auto-approve
    # shellcheck disable=SC2016 # for the host's shell
    on -n "p$1" 'docker volume rm $(docker volume ls -qf name=data.old)' >/dev/null
    echo $(($(cat "$work/memory") / 1000))
}

pause_on() { on -n "$1" "cat $data/times" | awk 'NR > 1 && $1 - last > gap { gap = $1 - last } { last = $1 } END { printf "%.1f", gap }'; }

[ -x /usr/bin/time ] || fail "GNU time is missing. Run: apt-get install time"
small=$(move 0 1)
on -n p1 "for n in \$(seq 0 $((files - 1))); do head -c 1048576 /dev/urandom > $data/file\$n; done"
large=$(move 1 0)
with_skep=$(pause_on p0)
[ "$(on -n p0 "ls $data | wc -l")" -eq $((files + 1)) ] || fail "skep did not move every file"

on p0 'umask 077; cat > key' <"$work/hosts/.skep/keys/lab_ed25519"
on p0 'cat > known_hosts' <"$work/hosts/.skep/known_hosts"
on -n p1 'docker volume create data' >/dev/null
on -n p0 "sync; : > $data/times; sleep 1"
quietly on -n p0 "set -e
    task=\$(docker ps -q)
    docker service scale --detach writer=0
    docker wait \$task || true
    rsync -aHAXS --numeric-ids -e 'ssh -i key -o UserKnownHostsFile=known_hosts' $data/ ${addresses[1]}:$data/
    docker service update --quiet --replicas 1 --constraint-rm node.labels.io.skep.volume.data==true --constraint-add node.role==worker writer"
by_hand=$(pause_on p1)

echo "| Pause with skep | Stop, rsync, start | Ratio | skep's memory: empty volume | full volume |"
awk "BEGIN { printf \"| %.1f s | %.1f s | %.2f | %d MB | %d MB |\n\", $with_skep, $by_hand, $with_skep / $by_hand, $small, $large }"
