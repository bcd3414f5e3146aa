#!/bin/bash
# Makes a copy of bin/cloud-image.sh's trixie image for a machine that is emulated twice over, whose BIOS reads 0.35 MB a second and whose
# console prints 50 characters. It has a tiny initrd, a quiet console, BusyBox, the engine's packages installed but disabled, and only
# the modules of cloud-init that skep's seed uses. Prints the image's file; makes it where it is not there yet. Needs root and a loop device.
# usage: bin/quick-boot-image.sh FOLDER
set -euo pipefail
folder=${1:?usage: bin/quick-boot-image.sh FOLDER}
original=$("$(dirname "$0")/cloud-image.sh" trixie "$folder")
image=${original%.qcow2}-quick-$(sha256sum <"$0" | cut -c1-12).qcow2
if [ -e "$image" ]; then
  echo "$image"
  exit
fi

echo "Making the disk image $image; this takes about a minute" >&2
work=$(mktemp -d "$folder/making.XXXXXX")
trap 'rm -rf "$work"' EXIT
mkdir "$work/system"
qemu-img convert -O raw "$original" "$work/disk.raw"

# What is done inside the image.
cat >"$work/change.sh" <<'CHANGE'
set -euo pipefail
printf '#!/bin/sh\nexit 101\n' > /usr/sbin/policy-rc.d
chmod +x /usr/sbin/policy-rc.d
DEBIAN_FRONTEND=noninteractive apt-get install -qq --yes docker.io docker-cli busybox-static < /dev/null
rm /usr/sbin/policy-rc.d
systemctl -q disable docker.service docker.socket containerd.service

kernel=$(ls /lib/modules)
cd "$(mktemp -d)"
mkdir dev root
cp /usr/bin/busybox .
{
  echo '#!/busybox sh'
  for module in $(modprobe --set-version "$kernel" --show-depends --all virtio_pci virtio_scsi sd_mod sr_mod ext4 |
    awk '$1 == "insmod" && !seen[$2]++ { print $2 }'); do
    name=$(basename "$module" .xz)
    busybox xzcat "$module" > "$name"
    echo "/busybox insmod /$name"
  done
  echo '/busybox mount -t devtmpfs dev /dev'
  echo 'until [ -b /dev/sda1 ]; do /busybox sleep 1; done'
  echo '/busybox mount -t ext4 /dev/sda1 /root'
  echo 'exec /busybox switch_root /root /sbin/init'
} > init
chmod +x init
find . | busybox cpio -o -H newc | gzip > /boot/tiny.img

# Self-tests and watchdogs would cost minutes, or take slowness for a hang.
options='rw console=ttyS0 quiet mitigations=off apparmor=0 audit=0 nokaslr norandmaps clearcpuid=erms init_on_alloc=0 cryptomgr.notests no_timer_check nowatchdog'
options+=' rcupdate.rcu_cpu_stall_suppress=1 systemd.show_status=0 systemd.service_watchdogs=0'
options+=' systemd.default_timeout_start_sec=1800 systemd.default_device_timeout_sec=1800'
cat > /boot/start.cfg <<START
set root=(hd0,msdos1)
linux /boot/vmlinuz-$kernel $options
initrd /boot/tiny.img
boot
START
grub-mkimage --format=i386-pc --prefix=/boot/grub --config=/boot/start.cfg --output=/boot/core.img biosdisk part_msdos ext2 linux boot

cat > /etc/cloud/cloud.cfg.d/95-quick.cfg <<'CLOUD'
cloud_init_modules: [bootcmd, mounts, set_hostname, update_etc_hosts, users_groups, ssh]
cloud_config_modules: []
cloud_final_modules: []
CLOUD
mkdir -p /etc/systemd/system/cloud-.service.d /etc/systemd/system-generators
printf '[Service]\nStandardOutput=journal\nStandardError=journal\n' > /etc/systemd/system/cloud-.service.d/quiet.conf
for generator in /usr/lib/systemd/system-generators/systemd-*; do
  [[ $generator == *-fstab-* ]] || ln -s /dev/null "/etc/systemd/system-generators/${generator##*/}"
done
systemctl -q mask getty@.service serial-getty@.service getty-static.service e2scrub_reap.service grub-common.service ldconfig.service
touch /etc/.updated /var/.updated
CHANGE

# The mounts end with their namespace, however the script ends.
unshare --mount bash -eu -s "$work" >&2 <<'MOUNTED'
cd "$1"
mount -o loop,offset=1048576 disk.raw system
mount --bind /dev system/dev
mount -t proc proc system/proc
mount --bind /etc/resolv.conf system/etc/resolv.conf
mount --bind /etc/hosts system/etc/hosts
chroot system bash <change.sh
cp system/boot/core.img .
umount --recursive system
MOUNTED
dd if="$work/core.img" of="$work/disk.raw" bs=512 seek=1 conv=notrunc status=none
qemu-img convert -O qcow2 "$work/disk.raw" "$work/disk.qcow2"
mv "$work/disk.qcow2" "$image"
echo "$image"
