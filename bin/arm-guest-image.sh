#!/bin/bash
# Builds a container image that boots Debian 13 for arm64 in QEMU, unless the engine has it already, and prints its name. For tests only.
# The guest takes over the container's address and host name, and admits root with the public key in SSH_KEY. It has no engine, nftables
# or restic, but their packages are in apt's cache. /opt/guest/busybox.tar is an archive of the arm64 image busybox-arm:1.
# usage: docker run --device /dev/net/tun --cap-add NET_ADMIN --env SSH_KEY=... --env NAME_SERVER=... "$(bin/arm-guest-image.sh)"
set -euo pipefail
base=$("$(dirname "$0")/lab-image.sh" trixie)
image=skep-host:arm-guest-$({ echo "$base" && cat "$0"; } | sha256sum | cut -c1-12)
if [ -n "$(docker image ls --quiet "$image")" ]; then
  echo "$image"
  exit
fi

echo "Building the image $image; this takes about three minutes" >&2
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# boot KERNEL-ARGUMENTS QEMU-ARGUMENT...
cat >"$work/boot" <<'BOOT'
#!/bin/sh
# The Cortex-A72 has no pointer authentication, which is slow to emulate. An emulator translates a program again for each random address.
options="root=/dev/vda rw console=ttyAMA0 quiet panic=-1 net.ifnames=0 nokaslr norandmaps mitigations=off init_on_alloc=0 apparmor=0 audit=0"
options="$options cryptomgr.notests nowatchdog systemd.default_timeout_start_sec=900 $1"
shift
exec qemu-system-aarch64 -machine virt -cpu cortex-a72 -accel tcg -m 1536 -nodefaults -display none -serial stdio \
  -device virtio-rng-pci -kernel /opt/guest/kernel -initrd /opt/guest/initrd -append "$options" "$@" < /dev/null
BOOT

# Runs in the guest, as its first process. Packages' scripts are arm64 programs, so this machine would need a binfmt handler to run them.
cat >"$work/configure" <<'CONFIGURE'
#!/bin/sh
set -eu
export PATH=/usr/sbin:/usr/bin DEBIAN_FRONTEND=noninteractive
mount -t proc proc /proc
mount -t devtmpfs dev /dev
cd /packages
ln -s mawk /usr/bin/awk
for first in base-passwd base-files dpkg libc6; do dpkg --force-depends --install "$first"_*.deb; done
rm /usr/bin/awk base-passwd_*.deb base-files_*.deb dpkg_*.deb libc6_*.deb
dpkg --force-depends --install mawk_*.deb
dpkg --force-depends --unpack ./*.deb
dpkg --configure --pending
cd /
rm -r /packages /configure /usr/sbin/policy-rc.d
systemctl -q enable ssh.service guest-network.service
systemctl -q mask getty.target systemd-firstboot.service apt-daily.timer apt-daily-upgrade.timer dpkg-db-backup.timer fstrim.timer
apt-cache gencaches
sync
echo 'The guest is configured'
echo o > /proc/sysrq-trigger
sleep 60
CONFIGURE

# Runs in the guest at each boot.
cat >"$work/guest-network" <<'NETWORK'
#!/bin/sh
set -eu
for word in $(cat /proc/cmdline); do
  case $word in
  skep.address=*) address=${word#*=} ;;
  skep.gateway=*) gateway=${word#*=} ;;
  skep.server=*) echo "nameserver ${word#*=}" > /etc/resolv.conf ;;
  skep.key=*) echo "${word#*=}" | base64 -d > /root/.ssh/authorized_keys ;;
  esac
done
printf '127.0.0.1 localhost\n%s %s\n' "${address%/*}" "$(hostname)" > /etc/hosts
ip address add "$address" dev eth0
ip link set eth0 up
ip route add default via "$gateway"
NETWORK

cat >"$work/build" <<'BUILD'
#!/bin/bash
set -euo pipefail
system=/tmp/system
mkdir -p $system/{etc/apt/apt.conf.d,etc/dpkg/dpkg.cfg.d,packages,var/cache/apt/archives/partial,var/lib/{apt/lists/partial,dpkg}} /tmp/boot
touch $system/var/lib/dpkg/status
cp /etc/apt/sources.list $system/etc/apt/
cp /etc/apt/apt.conf.d/99mmdebstrap $system/etc/apt/apt.conf.d/
guest_apt() {
  apt-get -qq -o APT::Architecture=arm64 -o APT::Architectures=arm64 -o APT::Sandbox::User=root \
    -o Dir::State=$system/var/lib/apt -o Dir::State::status=$system/var/lib/dpkg/status -o Dir::Cache=$system/var/cache/apt "$@"
}
guest_apt update
packages=('?essential' apt mawk systemd-sysv dbus openssh-server iproute2 kmod procps)
guest_apt install --download-only "${packages[@]}"
mv $system/var/cache/apt/archives/*.deb $system/packages/
guest_apt install --download-only docker.io docker-cli nftables restic
for package in $system/packages/{base-files_,}*.deb; do
  dpkg-deb --fsys-tarfile "$package" | tar -x --keep-directory-symlink -C $system --exclude=./usr/share/{man,locale,doc}/*
  rm -f "$system/var/cache/apt/archives/${package##*/}"
done

# QEMU loads the kernel, so the guest needs only its modules, and an initrd that mounts the disk.
cd /tmp/boot
guest_apt download busybox-static linux-image-cloud-arm64
guest_apt download "$(dpkg-deb --field linux-image-cloud-arm64_*.deb Depends | grep -oE 'linux-image-[0-9][^ ]*')"
for package in busybox-static_*.deb linux-image-[0-9]*.deb; do dpkg-deb --extract "$package" .; done
cp boot/vmlinuz-* /opt/guest/kernel
cp usr/bin/busybox /opt/guest/
mv usr/lib/modules $system/usr/lib/
kernel=$(ls $system/usr/lib/modules)
depmod --basedir $system "$kernel"
mkdir -p initrd/{dev,root}
cd initrd
cp /opt/guest/busybox .
{
  echo '#!/busybox sh'
  for module in $(modprobe --dirname $system --set-version "$kernel" --show-depends --all virtio_pci virtio_blk virtio_net virtio_rng ext4 |
    awk '$1 == "insmod" && !seen[$2]++ { print $2 }'); do
    name=$(basename "$module" .xz)
    xzcat --force "$module" > "$name"
    echo "/busybox insmod /$name"
  done
  echo '/busybox mount -t devtmpfs dev /dev'
  echo '/busybox mount -t ext4 /dev/vda /root'
  echo 'exec /busybox switch_root /root ${first:-/sbin/init}'
} > init
chmod +x init
find . | cpio --quiet -o -H newc > /opt/guest/initrd

cd $system
cp /opt/guest/configure .
cp /opt/guest/guest-network usr/sbin/
printf '%s\n' '[Unit]' Before=network.target Wants=network.target '[Service]' Type=oneshot RemainAfterExit=yes \
  ExecStart=/usr/sbin/guest-network '[Install]' WantedBy=multi-user.target > etc/systemd/system/guest-network.service
printf '#!/bin/sh\nexit 101\n' > usr/sbin/policy-rc.d
chmod +x usr/sbin/policy-rc.d
{ echo force-unsafe-io && printf 'path-exclude=/usr/share/%s/*\n' man locale doc; } > etc/dpkg/dpkg.cfg.d/skep
# With a host key in place, the package's script generates no RSA key, which is slow.
mkdir -p etc/ssh/sshd_config.d root/.ssh
for type in rsa ecdsa ed25519; do ssh-keygen -q -N '' -t $type -f etc/ssh/ssh_host_${type}_key; done
echo 'LoginGraceTime 0' > etc/ssh/sshd_config.d/skep.conf
# The package lists always count as fresh, because an emulated processor needs minutes to update them.
touch -d 2037-01-01 var/lib/apt/lists/partial
mke2fs -q -t ext4 -m 0 -d . /tmp/disk 6G

/opt/guest/boot first=/configure -no-reboot -drive file=/tmp/disk,format=raw,if=virtio,cache=unsafe | tee /tmp/console
grep -q '^The guest is configured' /tmp/console
qemu-img convert -O qcow2 /tmp/disk /opt/guest/disk
rm -rf /tmp/*
BUILD

cat >"$work/save-busybox" <<'SAVE'
#!/bin/sh
set -eu
cd "$(mktemp -d)"
mkdir bin
cp /opt/guest/busybox bin/
ln -s busybox bin/sh
tar -cf layer.tar bin
printf '{"architecture":"arm64","os":"linux","config":{"Env":["PATH=/bin"]},"rootfs":{"type":"layers","diff_ids":["sha256:%s"]}}' \
  "$(sha256sum < layer.tar | cut -d ' ' -f 1)" > config
config=$(sha256sum < config | cut -d ' ' -f 1).json
mv config "$config"
printf '[{"Config":"%s","RepoTags":["busybox-arm:1"],"Layers":["layer.tar"]}]' "$config" > manifest.json
tar -cf /opt/guest/busybox.tar "$config" layer.tar manifest.json
SAVE

# The container's first program. The guest's disk lasts as long as the emulator, also across a reboot.
cat >"$work/start" <<'START'
#!/bin/sh
set -eu
address=$(ip -4 -o address show eth0 | awk '{ print $4 }')
gateway=$(ip route | awk '$1 == "default" { print $3 }')
mac=$(cat /sys/class/net/eth0/address)
ip address flush dev eth0
ip link set eth0 address "06:${mac#*:}"
ip tuntap add guest mode tap
ip link add lan type bridge
for link in eth0 guest; do ip link set $link master lan up; done
ip link set lan up
key=$(echo "$SSH_KEY" | base64 -w 0)
exec /opt/guest/boot "systemd.hostname=$(hostname) skep.address=$address skep.gateway=$gateway skep.server=$NAME_SERVER skep.key=$key" \
  -drive file=/opt/guest/disk,if=virtio,snapshot=on \
  -netdev tap,id=lan,ifname=guest,script=no,downscript=no -device "virtio-net-pci,netdev=lan,mac=$mac,romfile="
START

chmod +x "$work"/*
cat >"$work/Dockerfile" <<DOCKERFILE
FROM $base
RUN apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -qq --yes qemu-system-arm qemu-utils e2fsprogs cpio xz-utils
COPY boot build configure guest-network /opt/guest/
RUN /opt/guest/build
COPY save-busybox start /opt/guest/
RUN /opt/guest/save-busybox
CMD ["/opt/guest/start"]
DOCKERFILE
docker build --force-rm --network host --tag "$image" "$work" >"$work.log" 2>&1 || {
  tail -n 40 "$work.log" >&2
  echo "skep: cannot build $image. The whole output is in $work.log." >&2
  exit 1
}
rm "$work.log"
echo "$image"
