#!/bin/bash
# Gives a lab host the past of a server that has been in use, after Ubuntu Server and the clouds' Docker images. For tests only.
# Runs once, as root inside a booted host with or without an engine. Everything survives a reboot.
# usage: docker exec -i HOST bash -s [HOSTNAME] <bin/lived-in.sh
#        lived-in.sh --packages     only the slow part, which needs no booted host; bin/lived-in-image.sh keeps it in an image
#
# The host then has:
#   - ownerdb.service, which runs with a library that was since replaced, and needrestart, which restarts such services unasked
#   - ufw, which denies by default, limits SSH, and admits the host's own subnet
#   - static routes to 10.0.0.0/20, and to the next two ranges that Docker would take. /var/lib/lived-in/machines lists an address that answers in each
#   - the bridge br0 with two guests, whose traffic the firewall does not see
#   - systemd-resolved on 127.0.0.53, before the company's name server, which knows db.corp.test and forwards all other names
#   - a stand-in for Docker's repository in /etc/apt/sources.list: file:/srv/mirror, with its key's fingerprint in /srv/mirror/fingerprint
#   - the user admin, who logs in with /var/lib/lived-in/admin_key
#   - with an engine: a daemon.json, the containers ledger, proxy, cron and finished, the volume books, and the images nap:1 and heirloom:1
# The company's network is the network namespace "corp", which has no way out.
set -euo pipefail
export DEBIAN_FRONTEND=noninteractive
home=/var/lib/lived-in

install_packages() {
  apt-get update -qq --error-on=any
  # systemd-resolved would take over /etc/resolv.conf before it has a name server.
  cp /etc/resolv.conf "$home/given-resolv.conf"
  apt-get install -qq --yes --no-install-recommends ufw needrestart systemd-resolved netbase iputils-ping gpg gpg-agent >/dev/null
  [ ! -L /etc/resolv.conf ] || cp --remove-destination "$home/given-resolv.conf" /etc/resolv.conf
  systemctl -q disable systemd-resolved
}

list_repository() {
  local suite keys=$home/gnupg index
  suite=$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)
  index=stable/binary-$(dpkg --print-architecture)/Packages
  mkdir -p /srv/mirror/pool "/srv/mirror/dists/$suite/${index%/*}" "$home/hello/DEBIAN" /etc/apt/keyrings
  mkdir -m 700 "$keys"
  cd /srv/mirror
  gpg --homedir "$keys" --quiet --batch --passphrase '' --quick-generate-key 'Stand-in for Docker' rsa2048 sign never
  gpg --homedir "$keys" --armor --export | tee gpg >/etc/apt/keyrings/docker.asc
  gpg --homedir "$keys" --no-auto-check-trustdb --with-colons --list-keys | awk -F: '$1 == "fpr" { print $10 }' >fingerprint

  printf '%s\n' 'Package: hello-mirror' 'Version: 1' 'Architecture: all' 'Maintainer: nobody' 'Description: empty' >"$home/hello/DEBIAN/control"
  dpkg-deb --build "$home/hello" pool/hello.deb >/dev/null
  {
    cat "$home/hello/DEBIAN/control"
    printf 'Filename: pool/hello.deb\nSize: %s\nSHA256: %.64s\n' "$(wc -c <pool/hello.deb)" "$(sha256sum <pool/hello.deb)"
  } >"dists/$suite/$index"
  cd "dists/$suite"
  printf 'Origin: Docker\nCodename: %s\nDate: %s\nArchitectures: %s\nComponents: stable\nSHA256:\n %.64s %s %s\n' \
    "$suite" "$(date -Ru)" "$(dpkg --print-architecture)" "$(sha256sum <"$index")" "$(wc -c <"$index")" "$index" |
    gpg --homedir "$keys" --clearsign >InRelease
  gpgconf --homedir "$keys" --kill gpg-agent

  # Where add-apt-repository put it, in Docker's older instructions.
  echo "deb [signed-by=/etc/apt/keyrings/docker.asc] file:/srv/mirror $suite stable" >>/etc/apt/sources.list
  apt-get update -qq --error-on=any
}

# unit NAME: writes standard input to that unit's file.
unit() { cat >"/etc/systemd/system/$1"; }

# program NAME: writes standard input to an executable file.
program() { install /dev/stdin "$home/$1"; }

connect_company_network() {
  local number taken=0
  # Each host has a link of its own, as real servers have addresses of their own.
  link=198.19.$(ip -4 -o address show eth0 | sed -E 's,.*\.([0-9]+)/.*,\1,')
  echo 10.0.0.0/20 10.0.0.5 >"$home/machines"
  for number in {17..31}; do
    if ((taken < 2)) && [ -z "$(ip route show root "172.$number.0.0/16")" ]; then
      echo "172.$number.0.0/16 172.$number.5.5" >>"$home/machines"
      taken=$((taken + 1))
    fi
  done

  program network <<NETWORK
#!/bin/sh -e
ip netns add corp
ip link add tocorp type veth peer name eth0 netns corp
ip address add $link.1/30 dev tocorp
ip link set tocorp up
printf '%s\n' 'address add $link.2/30 dev eth0' 'link set lo up' 'link set eth0 up' | ip -netns corp -batch -
while read -r range machine; do
  ip -netns corp address add "\$machine/32" dev lo
  ip route add "\$range" via $link.2 proto static metric 100
done <$home/machines

# A server without Docker has not loaded br_netfilter.
[ ! -d /proc/sys/net/bridge ] || echo 0 >/proc/sys/net/bridge/bridge-nf-call-iptables
ip link add br0 up type bridge
for guest in 1 2; do
  ip netns add guest\$guest
  ip link add vnet\$guest up master br0 type veth peer name eth0 netns guest\$guest
  printf '%s\n' "address add 198.19.255.\$guest/30 dev eth0" 'link set eth0 up' | ip -netns guest\$guest -batch -
done

# At each boot, the lab's engine resets the hostname and /etc/hosts, and mounts its own resolv.conf.
[ ! -e $home/hostname ] || hostname --file $home/hostname
echo "127.0.0.1 \$(cat $home/hostname 2>/dev/null) registry-1.docker.io" >>/etc/hosts
given=\$(readlink -f /etc/resolv.conf) || exit 0
if mountpoint -q "\$given"; then
  cp "\$given" $home/given-resolv.conf
  umount "\$given"
fi
NETWORK
  unit corp-network.service <<UNIT
[Unit]
DefaultDependencies=no
After=local-fs.target
Before=sysinit.target systemd-resolved.service
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=$home/network
[Install]
WantedBy=sysinit.target
UNIT
}

# Containers cannot use a name server on the host's loopback, such as the one that the lab gives its hosts.
# So this one listens in the company's network, and forwards from the host's.
serve_names() {
  program names <<'NAMES'
#!/usr/bin/python3 -IS
import socket, sys, threading

OWN_NAME = b"\2db\4corp\4test\0"
listener = socket.socket(fileno=3)
given = next(line.split()[1] for line in open(sys.argv[1]) if line.startswith("nameserver"))

def answer(query):
    end = query.index(0, 12) + 1
    name, is_address = query[12:end].lower(), query[end:end + 2] == b"\0\1"
    if b"\4test\0" not in name:
        with socket.socket(type=socket.SOCK_DGRAM) as upstream:
            upstream.settimeout(5)
            upstream.sendto(query, (given, 53))
            return upstream.recv(65535)
    found = name == OWN_NAME and is_address
    header = bytes([0x85, 0x80 if name == OWN_NAME else 0x83, 0, 1, 0, found, 0, 0, 0, 0])
    # It lives for no time, so that no cache hides a broken way to this server.
    record = bytes([0xC0, 12, 0, 1, 0, 1, 0, 0, 0, 0, 0, 4, 10, 0, 0, 5])
    return query[:2] + header + query[12:end + 4] + (record if found else b"")

def serve(query, client):
    listener.sendto(answer(query), client)

while True:
    threading.Thread(target=serve, args=listener.recvfrom(65535)).start()
NAMES
  unit corp-names.socket <<UNIT
[Socket]
NetworkNamespacePath=/run/netns/corp
ListenDatagram=$link.2:53
[Install]
WantedBy=sockets.target
UNIT
  unit corp-names.service <<UNIT
[Service]
ExecStart=$home/names $home/given-resolv.conf
[Install]
WantedBy=multi-user.target
UNIT
  mkdir -p /etc/systemd/resolved.conf.d
  printf '%s\n' '[Resolve]' "DNS=$link.2" FallbackDNS= LLMNR=no MulticastDNS=no DNSSEC=no ResolveUnicastSingleLabel=yes >/etc/systemd/resolved.conf.d/corp.conf
}

run_outdated_service() {
  # shellcheck disable=SC2016 # Perl's variable
  echo '$nrconf{restart} = "a";' >/etc/needrestart/conf.d/owner.conf
  program outdate <<'OUTDATE'
#!/bin/sh -e
until library=$(grep -om1 '/usr/lib/.*/libpcre2[^ ]*' "/proc/$MAINPID/maps"); do sleep 0.1; done
cp -p "$library" "$library.new"
mv "$library.new" "$library"
OUTDATE
  mkfifo "$home/queries"
  unit ownerdb.service <<UNIT
[Unit]
After=ssh.service
[Service]
ExecStart=/bin/sh -c 'exec grep -P . <>$home/queries'
Type=exec
ExecStartPost=$home/outdate
[Install]
WantedBy=multi-user.target
UNIT
}

limit_logins() {
  ssh-keygen -q -t ed25519 -N '' -f "$home/admin_key"
  install -d -o admin -m 700 ~admin/.ssh
  install -o admin -m 600 "$home/admin_key.pub" ~admin/.ssh/authorized_keys
  # A shared kernel may have neither the modules for IPv6's rules nor those for logging.
  sed -i s/IPV6=yes/IPV6=no/ /etc/default/ufw
  sed -i s/^LOGLEVEL=.*/LOGLEVEL=off/ /etc/ufw/ufw.conf
  # The first rule that matches counts, so the limit holds for the subnet too.
  ufw limit ssh
  ufw allow from "$(ip -4 route show dev eth0 scope link | awk '{ print $1; exit }')"
  ufw --force enable
}

use_engine() {
  mkdir -p /etc/docker
  python3 -IS - <<'SETTINGS'
import json, os
path = "/etc/docker/daemon.json"
settings = json.load(open(path)) if os.path.exists(path) else {}
json.dump(settings | {"max-concurrent-downloads": 2, "log-opts": {"max-size": "7m"}}, open(path, "w"))
SETTINGS
  systemctl restart docker
  { echo /bin/sleep; ldd /bin/sleep | grep -o '/[^ ]*'; } | cut -c2- | tar -C / -chf - -T - | docker import -c 'CMD ["/bin/sleep", "1d"]' - nap:1
  docker tag nap:1 heirloom:1
  echo entries >"$(docker volume inspect -f '{{.Mountpoint}}' "$(docker volume create books)")/past"
  docker run -d --stop-timeout 1 --name ledger -v books:/books nap:1
  docker run -d --stop-timeout 1 --name proxy --restart unless-stopped nap:1
  docker run -d --stop-timeout 1 --name cron --restart always nap:1
  docker run --name finished --network none nap:1 /bin/sleep 0
}

# A function, so that bash has read all of a script on standard input before a program can.
main() {
  [ ! -e "$home/machines" ] || { echo "lived-in.sh: this host has its past already" >&2; exit 1; }
  # A failed unit is no reason to stop: only the end of the boot matters.
  [ "${1:-}" = --packages ] || systemctl is-system-running --wait || true
  if [ ! -e /srv/mirror/fingerprint ]; then
    mkdir -p "$home"
    install_packages
    list_repository
  fi
  [ "${1:-}" != --packages ] || return 0
  [ -z "${1:-}" ] || echo "$1" >"$home/hostname"
  connect_company_network
  serve_names
  run_outdated_service
  limit_logins
  systemctl -q enable corp-network corp-names.socket corp-names systemd-resolved ownerdb ufw
  systemctl start corp-network
  ln -sf ../run/systemd/resolve/stub-resolv.conf /etc/resolv.conf
  systemctl start corp-names.socket
  systemctl restart corp-names systemd-resolved ownerdb
  if command -v dockerd; then use_engine; fi
}

main "$@" </dev/null >/dev/null
