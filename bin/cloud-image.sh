#!/bin/bash
# Makes a disk image as clouds offer them, out of Debian's packages: a kernel, systemd, sshd and cloud-init, started by GRUB from a BIOS. The
# packages of Debian's engine lie in it, so that installing an engine needs no network. Prints the image's file; makes it where it is not there yet.
# Needs root, mmdebstrap, mke2fs and qemu-img.
# usage: bin/cloud-image.sh SUITE FOLDER [selinux|apparmor|openstack]     trixie or bookworm; a security module needs trixie (see stand-in.sh)
#   openstack  cloud-init reads Nova's config drive, and the engine and nftables are installed
set -euo pipefail
usage="usage: bin/cloud-image.sh SUITE FOLDER [selinux|apparmor|openstack]"
suite=${1:?$usage} folder=${2:?$usage} variant=${3:-}
stand_in=$(dirname "$0")/stand-in.sh
recipe=$(cat "$0" ${variant:+"$stand_in"} | sha256sum | cut -c1-12)
image=$folder/debian-$suite${variant:+-$variant}-$recipe.qcow2
if [ -e "$image" ]; then
  echo "$image"
  exit
fi

keyring=/usr/share/keyrings/debian-archive-keyring.gpg
[ "$(id -u)" = 0 ] || { echo "cloud-image.sh: unpacking a system with its file owners needs root; run: sudo $0 $*" >&2; exit 1; }
for need in mmdebstrap mke2fs qemu-img "$keyring"; do
  command -v "$need" > /dev/null || [ -r "$need" ] || {
    echo "cloud-image.sh: $need is missing; run: apt-get install mmdebstrap debian-archive-keyring e2fsprogs qemu-utils" >&2; exit 1; }
done
echo "Building the disk image $image; this takes about two minutes" >&2
mkdir -p "$folder"
work=$(mktemp -d "$folder/making.XXXXXX")
# An interrupted mmdebstrap leaves this machine's /dev/shm mounted in there.
trap 'rm -rf --one-file-system "$work"' EXIT

engine=docker.io
[ "$suite" = bookworm ] || engine+=' docker-cli'
packages=linux-image-cloud-amd64,initramfs-tools,zstd,grub-pc-bin,grub-common,systemd-sysv,udev,dbus,cloud-init,openssh-server,sudo
packages+=,iproute2,iptables,ca-certificates,kmod,procps,e2fsprogs,curl

# What is done inside the new system.
cat > "$work/finish.sh" <<'FINISH'
set -eu
rm -f /var/cache/apt/archives/*.deb
datasource=NoCloud
if [ "$VARIANT" = openstack ]; then
  apt-get install -qq --yes --no-install-recommends $ENGINE nftables
  apt-get clean
  datasource=ConfigDrive
  # Open vSwitch's userspace datapath neither completes checksums nor splits large packets.
  module='apparmor=0 quiet no_timer_check virtio_net.csum=0 virtio_net.gso=0 cryptomgr.notests nowatchdog audit=0'
  module="$module systemd.default_timeout_start_sec=900 systemd.default_device_timeout_sec=900"
elif [ -n "$VARIANT" ]; then
  sh /root/stand-in.sh "$VARIANT"
  module="security=$VARIANT quiet no_timer_check systemd.default_timeout_start_sec=900 systemd.default_device_timeout_sec=900"
else
  apt-get install -qq --yes --download-only --no-install-recommends $ENGINE
  module=apparmor=0
fi
rm -f /etc/ssh/ssh_host_* /usr/sbin/policy-rc.d
# The lists of packages count as young for good: fetching them anew takes an imitated processor minutes.
touch -d 2037-01-01 /var/lib/apt/lists/partial
echo force-unsafe-io > /etc/dpkg/dpkg.cfg.d/skep-disk

echo 'LABEL=system / ext4 defaults 0 0' > /etc/fstab
echo '127.0.0.1 localhost' > /etc/hosts
# The test hosts' name server (name-server.sh), which a guest reaches through NAT.
echo 'nameserver 198.18.53.1' > /etc/resolv.conf
cat > /etc/cloud/cloud.cfg.d/90-skep.cfg <<CLOUD
datasource_list: [$datasource, None]
manage_etc_hosts: true
locale: false
CLOUD
systemctl -q enable systemd-networkd.service ssh.service
# What would disturb a host that lives for minutes. Host keys are cloud-init's.
systemctl -q mask systemd-firstboot.service apt-daily.timer apt-daily-upgrade.timer e2scrub_all.timer fstrim.timer \
  dpkg-db-backup.timer sshd-keygen.service

kernel=$(ls /lib/modules)
# An emulator translates a program again for each random address, and runs the ERMS string instructions one byte at a time.
emulated='norandmaps clearcpuid=erms no5lvl init_on_alloc=0 mitigations=off'
cat > /boot/start.cfg <<START
set root=(hd0,msdos1)
linux /boot/vmlinuz-$kernel root=LABEL=system ro console=ttyS0 $emulated $module
initrd /boot/initrd.img-$kernel
boot
START
grub-mkimage --format=i386-pc --prefix=/boot/grub --config=/boot/start.cfg --output=/boot/core.img biosdisk part_msdos ext2 linux boot
FINISH

# The mirror that this machine itself uses, where it is a Debian.
mirror=$(apt-get indextargets --format '$(ORIGIN) $(REPO_URI)' 'Created-By: Packages' 2>/dev/null |
  sed -n '/-security/d; s/^Debian //p' | head -1)
: "${mirror:=http://deb.debian.org/debian}"
proxy=$(apt-config dump --format '%v%n' Acquire::http::Proxy 2>/dev/null || true)
valid=$(apt-config dump --format '%v%n' Acquire::Check-Valid-Until 2>/dev/null || true)
{
  echo 'APT::Install-Recommends "false";'
  echo 'Acquire::Languages "none";'
  # Else apt would remove the packages that were fetched for the engine.
  echo 'Binary::apt::APT::Keep-Downloaded-Packages "true";'
  [ -z "$proxy" ] || echo "Acquire::http::Proxy \"$proxy\";"
  [ -z "$valid" ] || echo "Acquire::Check-Valid-Until \"$valid\";"
} > "$work/apt.conf"
for part in man locale doc; do echo "path-exclude=/usr/share/$part/*"; done > "$work/dpkg.cfg"

mmdebstrap --quiet --mode=root --variant=minbase --format=directory --include="$packages" --keyring="$keyring" \
  --skip=cleanup/apt --aptopt="$work/apt.conf" --dpkgopt="$work/dpkg.cfg" \
  --customize-hook="copy-in $work/finish.sh $stand_in /root" \
  --customize-hook="chroot \"\$1\" env ENGINE='$engine' VARIANT=$variant sh /root/finish.sh" \
  --customize-hook='rm -rf "$1"/root/*.sh "$1"/var/log/* "$1"/tmp/*' \
  "$suite" "$work/system" "deb [signed-by=$keyring] $mirror $suite main" >&2
: > "$work/system/etc/machine-id"
# Labelled here, because labelling at the first boot takes an emulated processor many minutes.
[ "$variant" != selinux ] || chroot "$work/system" setfiles -F /etc/selinux/default/contexts/files/file_contexts /

# One partition behind the first MiB, in which GRUB lies: its first sector begins the disk, the rest follows at once.
megabytes=4096
disk=$work/disk.raw
truncate -s "${megabytes}M" "$disk"
mke2fs -q -t ext4 -L system -m 0 -E "offset=$((1 << 20)),root_owner=0:0" -d "$work/system" "$disk" "$(((megabytes - 1) * 1024))k"
into_disk() { dd of="$disk" conv=notrunc status=none "$@"; }
into_disk bs=446 count=1 < "$work/system/usr/lib/grub/i386-pc/boot.img"
perl -e 'print pack("C8VV", 0x80, 0xfe, 0xff, 0xff, 0x83, 0xfe, 0xff, 0xff, 2048, $ARGV[0])' "$(((megabytes - 1) * 2048))" |
  into_disk bs=1 seek=446
printf '\125\252' | into_disk bs=1 seek=510
into_disk bs=512 seek=1 < "$work/system/boot/core.img"

qemu-img convert -O qcow2 "$disk" "$work/disk.qcow2"
mv "$work/disk.qcow2" "$image"
echo "$image"
