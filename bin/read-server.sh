#!/bin/bash
# Prints what a host of bin/lived-in.sh does for its owner, one fact a line, and changes nothing that skep could notice. Runs as root on the host.
# usage: docker exec -i HOST bash <bin/read-server.sh
#   boot|ID
#   unit|NAME|STATE|SUBSTATE|INVOCATION
#   route|as ip prints it
#   works|SUBJECT    or    fails|SUBJECT|OUTPUT
set -euo pipefail
home=/var/lib/lived-in

# probe SUBJECT COMMAND...
probe() {
  local output
  if output=$("${@:2}" 2>&1); then echo "works|$1"; else echo "fails|$1|${output//$'\n'/ }"; fi
}

look_up=(getent ahostsv4 db.corp.test.)
reach=(ping -nq -c 1 -W 3)

# ufw forwards any ping. The other guest has no server, so its refusal shows that packets pass.
guest_answers() {
  local answer
  answer=$(LC_ALL=C nsenter --net=/run/netns/guest1 timeout 3 bash -c '</dev/tcp/198.19.255.2/9' 2>&1) || [[ $answer == *refused* ]]
}

probe_host() {
  local range machine
  probe 'name resolution on the host' "${look_up[@]}"
  while read -r range machine; do
    probe "the way to $range on the host" "${reach[@]}" "$machine"
  done <$home/machines
  probe 'the way between the guests on br0' guest_answers
}

# probe_container NAME PID RESOLV_CONF: its image may have no programs, so the host's run with its network and resolv.conf.
probe_container() {
  local range machine
  # shellcheck disable=SC2016 # expanded by the inner shell
  probe "name resolution in $1" nsenter --target "$2" --net unshare --mount \
    sh -c 'mount --bind "$0" /etc/resolv.conf && exec "$@"' "$3" "${look_up[@]}"
  # An overlay network can hide the first range from its containers alone.
  read -r range machine <$home/machines
  probe "the way to $range in $1" nsenter --target "$2" --net "${reach[@]}" "$machine"
}

probe_containers() {
  local name pid resolv_conf results
  # A request to a stopped engine would start it through its socket.
  systemctl is-active -q docker || return 0
  while read -r name pid resolv_conf; do
    # A container without a gateway is meant to reach nothing.
    grep -qsP '^\S+\t00000000\t' "/proc/$pid/net/route" || continue
    results=$(probe_container "${name#/}" "$pid" "$resolv_conf")
    # The swarm may have ended the task meanwhile.
    [ ! -e "/proc/$pid/net/route" ] || echo "$results"
  done < <(docker ps -q | xargs -r docker inspect -f '{{.Name}} {{.State.Pid}} {{.ResolvConfPath}}' 2>/dev/null)
}

# ufw counts by address. This login comes from the company's network, so it takes nothing from skep's allowance, and it forgets its earlier ones.
log_in() {
  local host
  host=$(ip -4 -o address show tocorp | sed -E 's,.* inet ([0-9.]+)/.*,\1,')
  [ ! -e /proc/net/xt_recent/DEFAULT ] || echo "-${host%.1}.2" >/proc/net/xt_recent/DEFAULT
  nsenter --net=/run/netns/corp ssh -n -F none -i $home/admin_key -o BatchMode=yes -o ConnectTimeout=20 -o KexAlgorithms=curve25519-sha256 \
    -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o LogLevel=error "admin@$host" true
}

# Updates links to the host's indexes, so the host's own stay as old as they were, and only what changed is downloaded. No cache is built.
update_indexes() (
  copy=$(mktemp -d)
  trap 'rm -rf "$copy"' EXIT
  chmod 755 "$copy"
  find /var/lib/apt/lists -maxdepth 1 -name '*_*' -exec ln -s -t "$copy" {} +
  apt-get update -qq --error-on=any -o Dir::State::Lists="$copy" -o Dir::Cache="$copy" -o pkgCacheFile::Generate=false
)

is_limited() { iptables -C INPUT -j ufw-before-input && [[ $(iptables -S ufw-user-input) == *ufw-user-limit* ]]; }

# A function, so that bash has read all of a script on standard input before a program can.
main() {
  # A failed unit is among the facts: only the end of the boot matters here.
  systemctl is-system-running --wait >/dev/null || true
  echo "boot|$(systemctl show --value -p UserspaceTimestamp -p UserspaceTimestampMonotonic | paste -sd ' ')"
  systemctl show --state=active,reloading,failed -p Id,ActiveState,SubState,InvocationID '*.service' '*.socket' '*.timer' '*.path' |
    awk -v RS= -F '\n' '{
      for (i = 1; i <= NF; i++) { split($i, pair, "="); unit[pair[1]] = pair[2] }
      print "unit|" unit["Id"] "|" unit["ActiveState"] "|" unit["SubState"] "|" unit["InvocationID"]
    }'
  ip -4 route show | sed 's/ linkdown//; s/ *$//; s/^/route|/'
  probe_host
  probe_containers
  probe 'an SSH login' log_in
  probe "ufw's limit on SSH" is_limited
  probe 'apt-get update' update_indexes
}

main </dev/null
