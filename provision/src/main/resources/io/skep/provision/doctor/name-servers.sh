# shellcheck shell=sh
# Prints the name servers of the host and of its running containers. ContainerNameServers reads the output.

servers() { sed -n 's/^[[:space:]]*nameserver[[:space:]]\{1,\}\([^[:space:]]*\).*/\1/p' "$1" 2> /dev/null | tr '\n' ' '; }
engine() { timeout 20 docker "$@" 2> /dev/null; }

# Prints where the engine's own resolver forwards a container's queries. From 26.0 a comment says so. Before, only the
# engine's record of the sandbox does.
forwarders() {
  if grep -q '^# ExtServers:' "$1"; then
    sed -n 's/^# ExtServers://p' "$1" | sed 's/host(//g' | tr -d '[])'
  else
    grep -ao "{\"ID\":\"$2\",\"Cid\"[ -~]*" "${1%/containers/*}/network/files/local-kv.db" 2> /dev/null |
      grep -o '"IPStr":"[^"]*' | cut -d '"' -f 4 | tr '\n' ' '
  fi
}

# An engine with name servers of its own ignores the host's. A rootless engine has a resolver of its own.
[ ! -e /etc/docker/skep-rootless ] || exit 0
[ ! -d /run/systemd/system ] || systemctl is-active --quiet docker || exit 0
flags=$(tr '\0' ' ' 2> /dev/null < "/proc/$(cat /var/run/docker.pid 2> /dev/null)/cmdline")
config=$(echo "$flags" | sed -n 's/.*--config-file[= ]\([^ ]*\).*/\1/p')
case "$flags $(tr -d ' \t\r\n' 2> /dev/null < "${config:-/etc/docker/daemon.json}")" in
  *'--dns '* | *--dns=* | *'"dns":["'*) exit 0 ;;
esac

ids=$(engine ps -q) || exit 0
echo "host $(servers /etc/resolv.conf)"
echo "resolved $(servers /run/systemd/resolve/resolv.conf)"
[ -n "$ids" ] || exit 0
# shellcheck disable=SC2086 # One argument for each container.
engine inspect --format \
  '{{if not .HostConfig.Dns}}{{.Id}} {{.Name}} {{.HostConfig.NetworkMode}} {{.NetworkSettings.SandboxID}} {{.ResolvConfPath}}{{end}}' $ids |
  while read -r id name mode sandbox file; do
    # Any other file is a mount, or belongs to another container.
    case $mode:$file in none:*) continue ;; *"/containers/$id/resolv.conf") ;; *) continue ;; esac
    used=$(servers "$file")
    [ "$mode" = host ] || [ "$used" != '127.0.0.11 ' ] || used=$(forwarders "$file" "$sandbox")
    echo "container ${name#/} $used"
  done
