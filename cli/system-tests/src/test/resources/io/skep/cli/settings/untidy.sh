# shellcheck shell=sh
# Gives a new lab host a past. The variables k1 and k2 hold public keys, and kernel is "shared" or "own".
set -eu
: "${k1:?}" "${k2:?}" "${kernel:?}"
systemctl is-system-running --wait > /dev/null || :

# The snapshots try keys that may be refused.
echo 'PerSourcePenalties no' > /etc/ssh/sshd_config.d/20-site.conf
systemctl reload ssh
keys() {
    install -d -m 700 -o "$1" -g "$1" "/home/$1/.ssh"
    printf '%s\n' "$2" > "/home/$1/.ssh/authorized_keys"
    chown "$1:" "/home/$1/.ssh/authorized_keys"
}
keys admin "$(cat /root/.ssh/authorized_keys)"
runuser -u admin -- sudo true
groupadd -r docker
groupadd -g 900 legacy
useradd -m -p '*' -s /bin/sh -G legacy carol
useradd -m -p '*' -s /bin/bash dave
useradd -m -p 'no-hash' -c 'Eve E.' -G legacy,adm eve
useradd -m olga
keys carol "# laptop
$k1 carol@laptop
command=\"echo forced\" $k2 backup"
keys eve "$k2"
userdel olga
echo 'dave ALL=(ALL) NOPASSWD: ALL # by hand' > /etc/sudoers.d/skep-dave

mkdir -p /srv/site/data /srv/left /srv/downloads /var/lib/skep
cd /srv/site
echo original > old.conf
chown carol:legacy old.conf data
chmod 640 old.conf
chmod 2770 data
echo rows > data/rows
echo target > target
ln -s target current
seq 4000 > picky.conf
echo original > /etc/site.conf
printf '# The site\n#Port 22\nStart\nLevel 1\nUser x\nLevel 2\nEnd\n' > lines.conf
printf 'Start\nPort 80\nEnd' > /etc/lines.conf
chown carol lines.conf
for name in one two; do echo "skep $name" > /srv/downloads/$name; done

unit() { printf '[Service]\n%s\nExecStart=/bin/sleep infinity\n[Install]\nWantedBy=multi-user.target\n' "${2-}" > "$1"; }
mkdir -p /usr/local/lib/systemd/system
unit /etc/systemd/system/legacy.service
unit /usr/local/lib/systemd/system/vendor.service
unit /usr/local/lib/systemd/system/daemon.service
unit /usr/local/lib/systemd/system/worker@.service
# It rejects a bad file, and then takes what is left of a disk that is filling up.
unit /etc/systemd/system/picky.service \
    "ExecStartPre=/bin/sh -c '! grep -qs bad /srv/site/picky.conf || { cat /dev/zero | dd of=/srv/site/.filler oflag=append conv=nocreat,notrunc; exit 1; }'"
echo 'net.ipv4.tcp_fin_timeout = 45' > /etc/sysctl.d/50-site.conf
sysctl -qp /etc/sysctl.d/50-site.conf

mkdir /mnt/scratch /mnt/idle '/mnt/with space'
printf '%s\n' '# By hand' 'tmpfs /mnt/scratch/ tmpfs size=3m 0 0' 'tmpfs  /mnt/idle  tmpfs  noauto,size=3m  0  0' '# The end' >> /etc/fstab
mount /mnt/scratch
if [ "$kernel" = own ]; then
    mkdir /var/disks
    cd /var/disks
    truncate -s 8M one two blank noise
    for name in one two; do mkfs.ext4 -q $name; done
    seq 1000 | dd of=noise conv=notrunc status=none
    dd if=/dev/zero of=/srv/old.swap bs=1M count=2 status=none
    chmod 600 /srv/old.swap
    mkswap -q /srv/old.swap
    swapon /srv/old.swap
    echo '/srv/old.swap none swap pri=5 0 0' >> /etc/fstab
fi
systemctl daemon-reload
systemctl -q enable --now legacy daemon picky

# Empty packages in place of Debian's, whose lists take apt seconds to read.
rm -rf /etc/apt/sources.list /etc/apt/sources.list.d/* /var/lib/apt/lists/* /var/cache/apt/*.bin
mkdir -p /var/sample /tmp/sample/DEBIAN
cd /var/sample
for each in plain old held lib auto 'needy Depends: s-lib' 'app Depends: s-auto' 'provider Provides: s-virtual'; do
    name=s-${each%% *}
    printf 'Package: %s\nVersion: 1\nArchitecture: all\nMaintainer: -\nDescription: -\n' "$name" > /tmp/sample/DEBIAN/control
    case $each in *' '*) echo "${each#* }" >> /tmp/sample/DEBIAN/control ;; esac
    dpkg-deb -Znone --build /tmp/sample "$name.deb" > /dev/null
    cat /tmp/sample/DEBIAN/control
    printf 'Filename: ./%s\nSize: %s\nSHA256: %s\n\n' "$name.deb" "$(wc -c < "$name.deb")" "$(sha256sum "$name.deb" | cut -c -64)"
done > Packages
echo 'deb [trusted=yes] file:/var/sample ./' > /etc/apt/sources.list
echo force-unsafe-io > /etc/dpkg/dpkg.cfg.d/site
apt-get -qq update
apt-get -qq install s-old s-held s-app
apt-mark hold s-held
