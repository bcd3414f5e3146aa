# shellcheck shell=sh
# Names the installed packages among the given ones, and the containers of a removed engine that a new one starts.
# Usage: leftovers.sh DATA_ROOT [PACKAGE...]   DATA_ROOT is empty if the topology has none.
root=${1:-$(sed -n 's/.*"data-root" *: *"\([^"]*\)".*/\1/p' /etc/docker/daemon.json 2> /dev/null | head -n 1)}
shift
# shellcheck disable=SC2016 # dpkg's variables
[ $# = 0 ] || dpkg-query -W -f '${db:Status-Status} ${Package}\n' "$@" 2> /dev/null |
    awk '$1 ~ /^(installed|unpacked|half-|triggers-)/ { print "=package " $2 }'
for container in "${root:-/var/lib/docker}"/containers/*; do
    case $(grep -os '"RestartPolicy":{"Name":"[a-z-]*' "$container/hostconfig.json") in
    *always) ;;
    *unless-stopped) ! grep -q '"HasBeenManuallyStopped":true' "$container/config.v2.json" || continue ;;
    *) continue ;;
    esac
    grep -o '"Name":"/[^"]*' "$container/config.v2.json" | sed -n '1s,.*"/,=container ,p'
done
