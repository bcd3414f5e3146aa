# shellcheck shell=sh
# What the test does on its host. A call of one function follows this text.

# Prints the sections that HostSnapshot reads.
snapshot() {
    set -- /etc /home /srv /mnt /usr/local /var/mail
    echo '== files'
    find "$@" \( -name .filler -o -name lost+found \) -prune -o -printf '%p\t%y\t%U\t%G\t%m\t%l\n'
    echo '== digests'
    find "$@" -name .filler -o -type f -size -1000k -exec sha256sum {} +
    echo '== lines'
    grep -sH '' /etc/passwd /etc/shadow /etc/group /etc/gshadow /etc/subuid /etc/subgid /etc/fstab /etc/lines.conf /srv/site/lines.conf \
        /home/*/.ssh/authorized_keys /proc/mounts /proc/swaps /proc/sys/vm/swappiness \
        /proc/sys/net/ipv4/tcp_fin_timeout /proc/sys/net/ipv4/tcp_keepalive_time /proc/sys/net/ipv4/ip_local_port_range
    echo '== packages'
    # shellcheck disable=SC2016
    dpkg-query -W -f '${Package} ${Status}\n'
    echo '== automatic'
    awk '/^Package:/ { name = $2 } /^Auto-Installed: 1/ { print name }' /var/lib/apt/extended_states
    echo '== units'
    systemctl show -p Id -p UnitFileState -p ActiveState -p InvocationID ssh legacy vendor daemon picky nap ghost worker@one
    [ -d /var/disks ] || return 0
    echo '== disks'
    for name in one two blank noise; do
        loop=$(losetup -nO NAME -j /var/disks/$name)
        echo "$name $loop $(blkid -p -o value -s UUID "$loop")"
    done
    echo '== names'
    find /dev/site -type l -printf '%p %l\n'
}

# attach FIRST SECOND: the disks get their names in this order, as at a boot. Without udev, systemd does not see them.
attach() {
    modprobe loop
    mkdir /dev/site
    for each in "a $1" "b $2" 'c blank' 'd noise'; do ln -s "$(losetup -f --show "/var/disks/${each#* }")" "/dev/site/${each% *}"; done
    mount -a -t ext4
}

swap_names() { cd /dev/site && mv a was && mv b a && mv was b; }

# fill DIRECTORY PAGES: leaves that much room. A shared kernel's disk is this machine's, so a tmpfs stands in for it.
fill() {
    if [ -d /var/disks ]; then
        : > /srv/site/.filler
        head -c $(($2 * 4096)) /dev/zero > /var/room
        for size in 1073741824 33554432 1048576 32768 4096; do
            while fallocate -o "$(stat -c %s /srv/site/.filler)" -l $size /srv/site/.filler 2> /dev/null; do :; done
        done
        rm /var/room && sync
    else
        cp -a "$1" /run/full && mount -t tmpfs -o size=2m full "$1" && cp -a /run/full/. "$1" && rm -r /run/full &&
            ! cat /dev/zero 2> /dev/null > "$1/.filler" && truncate -s "-$(($2 * 4096))" "$1/.filler"
    fi
}

free() {
    if [ -d /var/disks ]; then
        rm /srv/site/.filler
    else
        rm "$1/.filler" && cp -a "$1" /run/full && umount "$1" && find "$1" -mindepth 1 -delete && cp -a /run/full/. "$1" && rm -r /run/full
    fi
}

# Succeeds if nothing that a killed skep started is still at work. A timer that only sleeps does not count.
is_quiet() {
    ps -e -o sid=,pid=,ppid=,comm= | awk -v own="$(ps -o sid= -p $$)" '
        $1 != own + 0 && $4 ~ /^(sh|dash|bash|sudo|apt-get|dpkg)$/ { busy[$2] = 1 }
        $4 == "sleep" { sleeping[$3] = $1 }
        END { for (pid in busy) if (sleeping[pid] != pid) exit 1 }'
}
