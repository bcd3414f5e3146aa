#!/bin/sh
# Leaves a host as release 0.3.0 did after it applied two files, a directory, a user, a kernel parameter, a unit and a mount.
set -eu
umask 022
record() {
    record=/var/lib/skep/settings/$1/$(printf %s "$2" | sha256sum | cut -c 1-16)
    mkdir -p "$record"
}
key='ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAnnAnnAnnAnnAnnAnnAnnAnnAnnAnnAnnAnnAnnAnnA'

mkdir -p /srv/old/new
record directory /srv/old
printf '0\n0\n00755\n' > "$record/earlier"
chmod 700 /srv/old
record file /srv/old/over
echo original > "$record/earlier"
: > "$record/claimed"
echo skep > /srv/old/over
record file /srv/old/new/file
echo /srv/old/new > "$record/directories"
: > "$record/claimed"
echo skep > /srv/old/new/file

useradd -m -p '*' -u 4711 -U -G adm -s /bin/bash older
install -d -o older -g older -m 700 /home/older/.ssh
echo "$key" > /home/older/.ssh/authorized_keys
echo 'older ALL=(ALL) NOPASSWD:ALL' > /etc/sudoers.d/skep-older
record user older
: > "$record/created"
echo /home/older/.ssh > "$record/directories"
echo adm | tee "$record/groups" > "$record/added-groups"
echo "$key" | tee "$record/keys" > "$record/added-keys"

mkdir -p /var/lib/skep/settings/sysctl/net.ipv4.tcp_syn_retries /etc/sysctl.d
cat /proc/sys/net/ipv4/tcp_syn_retries > /var/lib/skep/settings/sysctl/net.ipv4.tcp_syn_retries/earlier
echo 3 > /proc/sys/net/ipv4/tcp_syn_retries
echo net.ipv4.tcp_syn_retries=3 > /etc/sysctl.d/zz-skep-net.ipv4.tcp_syn_retries.conf

record unit older.service
: > "$record/claimed"
printf '[Service]\nExecStart=/bin/sleep 777\n' > /etc/systemd/system/older.service
systemctl start older

mkdir /mnt/old
printf 'tmpfs /mnt/old/ tmpfs size=2m 0 0\ntmpfs /mnt/old tmpfs size=4m,nofail 0 0\n' > /etc/fstab
mount -t tmpfs tmpfs /mnt/old
record mount /mnt/old
touch "$record/fstab" "$record/existed"
printf 'tmpfs /mnt/old tmpfs size=4m,nofail 0 0' > "$record/entry"
mkdir -p /etc/systemd/system/docker.service.d
printf '[Unit]\nRequiresMountsFor="/mnt/old"\n' > "/etc/systemd/system/docker.service.d/skep-mount-${record##*/}.conf"
