# shellcheck shell=sh
# Keeps the guests on the host's own bridges connected. See StartHooks.java.

# Docker sends bridged traffic through the FORWARD chain, whose policy it or ufw sets to DROP. Where the host did that before Docker,
# the filter is the owner's, and stays. Elsewhere no rule was meant for that traffic, not even a final REJECT, so this one comes first.
open_bridges() {
    [ ! -e /etc/docker/skep-rootless ] || return 0
    for tool in iptables ip6tables; do
        [ "$(cat "/proc/sys/net/bridge/bridge-nf-call-$tool" 2> /dev/null)" != 1 ] || continue
        for directory in /sys/class/net/*/bridge; do
            bridge=${directory%/bridge} bridge=${bridge##*/}
            case $bridge in '*' | docker0 | docker_gwbridge | br-[0-9a-f][0-9a-f][0-9a-f][0-9a-f]????????) continue ;; esac
            # Before the first installation, the host may lack the program. It may also have no IPv6.
            "$tool" -w -S FORWARD > /dev/null 2>&1 || continue
            "$tool" -w -C FORWARD -i "$bridge" -o "$bridge" -j ACCEPT 2> /dev/null && continue
            "$tool" -w -I FORWARD -i "$bridge" -o "$bridge" -j ACCEPT || return
            [ "$tool" != iptables ] || echo "=opened $bridge"
        done
    done
}
