# shellcheck shell=sh disable=SC2016
# Measures the file systems that a node needs. The arguments are the names of volumes.
# It must work on a full disk, so it has no here-document and no temporary file. It uses stat, because df may visit every mount.

# An engine that has not started on a full disk, or is frozen, cannot tell its data root. Its flags and settings do.
root=$(! { ENGINE_IS_UP; } || timeout 3 docker info --format '{{.DockerRootDir}}' 2> /dev/null)
flags=$({ tr '\0' ' ' < "/proc/$(cat /var/run/docker.pid)/cmdline" || systemctl show --property ExecStart docker; } 2> /dev/null)
flag() { printf '%s\n' "$flags" | sed -n "s/.* --$1[= ]\([^ ]*\).*/\1/p"; }
[ -n "$root" ] || root=$(flag data-root)
settings=$(flag config-file)
[ -n "$root" ] || root=$(sed -n 's/.*"data-root" *: *"\([^"]*\)".*/\1/p' "${settings:-/etc/docker/daemon.json}" 2> /dev/null | head -n 1)
root=${root:-/var/lib/docker}
containerd=$(sed -n 's/^root *= *.\(\/[^"'"'"']*\).*/\1/p' /etc/containerd/config.toml 2> /dev/null | head -n 1)

# Prints the figures and the mount point. A path that this host does not have gets no figures.
measure='
    if cd -P "$1" && figures=$(stat -f -c "%S %b %a %f %c %d" .) && device=$(stat -c %d .); then
        while [ "$PWD" != / ] && [ "$(stat -c %d ..)" = "$device" ]; do cd -P .. || break; done
        echo "=measured $0 $figures $PWD"
    else
        echo "=absent $0"
    fi'
ask() { timeout -s KILL 6 sh -c "$measure" "$1" "$2" & } # KEY PATH

# The engine keeps this file open. If its path now leads elsewhere, a disk was mounted over the data root after the engine had started.
compare='
    open=$(find "/proc/$(cat /var/run/docker.pid)/fd" -lname "$0" | head -n 1)
    [ -z "$open" ] || [ "$open" -ef "$0" ] || echo =covered data'

# A process that waits for a hung mount may survive any signal. So nothing waits for one, and none holds the connection's streams.
{
    # The root of an image-based system is read-only, and always full.
    awk '$2 == "/" { options = $4 } END { exit options ~ /^ro(,|$)/ }' /proc/mounts && ask root / || echo '=absent root'
    ask data "$root"
    timeout -s KILL 6 sh -c "$compare" "$root/volumes/metadata.db" &
    ask containerd "${containerd:-/var/lib/containerd}"
    for name; do ask "volume/$name" "$root/volumes/$name/_data"; done
} < /dev/null 2> /dev/null | timeout 5 cat
exit 0
