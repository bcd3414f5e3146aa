# shellcheck shell=sh
# Keeps IP forwarding on for a running engine when the system's settings are reloaded. See Forwarding.java.

# The name sorts after the system's files, and before the zz-skep-* files of the topology's sysctl blocks.
forwarding_file=/run/sysctl.d/zz-docker-skep.conf

# Prints the address families that are forwarded now and that the engine needs to be.
forwarded_families() {
    [ ! -e /etc/docker/skep-rootless ] || return 0
    flags=$(tr '\0' ' ' 2> /dev/null < "/proc/$(cat /var/run/docker.pid 2> /dev/null)/cmdline")
    file=$(echo "$flags" | sed -n 's/.*--config-file[= ]\([^ ]*\).*/\1/p')
    case "$flags $(tr -d ' \t\r\n' 2> /dev/null < "${file:-/etc/docker/daemon.json}")" in
        *--ip-forward=false* | *--ip-forward=0* | *'"ip-forward":false'*) return 0 ;;
    esac
    [ "$(cat /proc/sys/net/ipv4/ip_forward)" != 1 ] || echo ipv4
    # The engine has IPv6 if one of its bridges has a global address.
    if grep -qsE ' 00 [0-9a-f]+ +(docker|br-)[^ ]*$' /proc/net/if_inet6; then
        [ "$(cat /proc/sys/net/ipv6/conf/all/forwarding)" != 1 ] || echo ipv6
    fi
}

# Writes no parameter, because a change of forwarding resets other settings of the interfaces.
keep_forwarding() {
    lines=$(for family in $(forwarded_families); do
        [ "$family" != ipv4 ] || echo net.ipv4.ip_forward=1
        echo "net.$family.conf.all.forwarding=1"
        echo "net.$family.conf.default.forwarding=1"
    done)
    [ -n "$lines" ] || { rm -f $forwarding_file; return; }
    (umask 022 && mkdir -p /run/sysctl.d && echo "$lines" > $forwarding_file) || return
    ! command -v restorecon > /dev/null || restorecon -R /run/sysctl.d
}

# Prints the files in the order of a reload. Of those with one name, only the first counts.
sysctl_files() {
    directories='/etc/sysctl.d /run/sysctl.d /usr/local/lib/sysctl.d /usr/lib/sysctl.d /lib/sysctl.d'
    for directory in $directories; do ls "$directory" 2> /dev/null; done | grep '\.conf$' | LC_ALL=C sort -u |
        while IFS= read -r name; do
            for directory in $directories; do
                [ ! -e "$directory/$name" ] || { echo "$directory/$name"; break; }
            done
        done
    [ ! -f /etc/sysctl.conf ] || echo /etc/sysctl.conf
}

# Names the file that has the last word on a family, if that is "off". A sysctl block has its own warning.
say_forwarding_threats() {
    for family in $(forwarded_families); do
        sysctl_files | awk -v key="^-?net[./]${family}[./](ip_forward|conf[./]all[./]forwarding)=" '
            {
                while ((getline line < $0) > 0) {
                    gsub(/[ \t\r]/, "", line)
                    if (line ~ key) last = (line ~ /=0$/) ? $0 : ""
                }
                close($0)
            }
            END { if (last != "" && last !~ /\/zz-skep-/) print "=turns_off " last }'
    done
}
