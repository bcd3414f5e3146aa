#!/bin/bash
# VirtualBox with its kernel modules, on a machine that cannot load them: Debian sid's, in a QEMU guest whose emulated processor has AMD-V.
# That guest runs in a container, has no network, and shares one folder with this machine. All machines and disks are in that folder.
# usage: bin/virtualbox-nested.sh image           makes the container's image where it is missing, and prints its name
#        bin/virtualbox-nested.sh start FOLDER    makes FOLDER/bin/VBoxManage; the guest's console goes to FOLDER/hypervisor.log
#        bin/virtualbox-nested.sh stop FOLDER
set -euo pipefail
usage="usage: bin/virtualbox-nested.sh image | start FOLDER | stop FOLDER"
here=$(cd "$(dirname "$0")" && pwd)

image() {
  local base recipe image
  base=$("$here/lab-image.sh" sid)
  recipe="FROM $base
RUN sed -i 's/ main\$/ main contrib/' /etc/apt/sources.list && echo force-unsafe-io > /etc/dpkg/dpkg.cfg.d/skep-disk && apt-get update -qq \
 && DEBIAN_FRONTEND=noninteractive apt-get install -qq --yes virtualbox virtualbox-dkms linux-image-amd64 linux-headers-amd64 \
    initramfs-tools zstd e2fsprogs qemu-system-x86 && apt-get clean"
  image=skep-virtualbox-nested:$(sha256sum <<<"$recipe" | cut -c1-12)
  if [ -z "$(docker image ls --quiet "$image")" ]; then
    echo "Making the image $image, with VirtualBox and its kernel modules; this takes about five minutes" >&2
    docker build --quiet --force-rm --tag "$image" - <<<"$recipe" >/dev/null
  fi
  echo "$image"
}

# The container copies its own files to a disk, and boots from it.
write_boot_scripts() {
  cat >"$folder/hypervisor/init" <<INIT
#!/bin/sh -e
export PATH=/usr/sbin:/usr/bin
mkdir -p /dev/pts /dev/shm /run/sshd '$folder'
mount -t tmpfs tmpfs /dev/shm
mountpoint -q /dev/pts || mount -t devpts devpts /dev/pts
# The scheduler's fine timer would interrupt the emulated processor 10,000 times a second.
mount -t debugfs debugfs /sys/kernel/debug
echo NO_HRTICK > /sys/kernel/debug/sched/features
echo NO_HRTICK_DL > /sys/kernel/debug/sched/features
# Each interrupt and each switch between two machines empties the emulator's caches, and refilling them would take nearly all the time.
# Dividing the APIC's timer by 128 instead of 16 makes the ticks eight times rarer. The clock does not depend on them.
python3 -c "import mmap, os
apic = mmap.mmap(os.open('/dev/mem', os.O_RDWR | os.O_SYNC), 4096, offset=0xfee00000)
memoryview(apic).cast('I')[0x3e0 // 4] = 0b1010"
echo 100000000 > /sys/kernel/debug/sched/base_slice_ns
modprobe --all virtio_net 9pnet_virtio 9p vboxdrv vboxnetflt vboxnetadp
mount -t 9p -o trans=virtio,msize=512000 folder '$folder'
ip link set lo up
ip link set eth0 up
ip address add 172.31.0.15/24 dev eth0
ip route add default via 172.31.0.2
/usr/sbin/sshd -o UsePAM=no -o MaxSessions=100
while :; do sleep 3600 & wait; done
INIT
  cat >"$folder/hypervisor/boot" <<'BOOT'
#!/bin/sh -e
mkdir -p /copy/dev /copy/proc /copy/sys /copy/run /copy/tmp /copy/root/.ssh
tar -c -C / --exclude=usr/src --exclude=var/cache --exclude=var/lib/apt bin sbin lib lib64 usr etc var | tar -x -C /copy
cp hypervisor/init /copy/init
cp hypervisor/key.pub /copy/root/.ssh/authorized_keys
install -m 600 hypervisor/host_key /copy/etc/ssh/ssh_host_ed25519_key
mke2fs -q -t ext4 -d /copy /disk 4G
rm -rf /copy
exec qemu-system-x86_64 -accel tcg,tb-size=1024 -cpu max -smp 1 -m 4g -display none -no-reboot -serial file:hypervisor.log \
  -kernel /boot/vmlinuz-* -initrd /boot/initrd.img-* \
  -append 'root=/dev/vda rw init=/init console=ttyS0 quiet panic=-1 net.ifnames=0 mitigations=off norandmaps clearcpuid=erms init_on_alloc=0 no5lvl nox2apic iomem=relaxed module_blacklist=kvm,kvm_amd' \
  -drive file=/disk,format=raw,if=virtio,cache=unsafe -virtfs local,path=.,mount_tag=folder,security_model=none \
  -nic user,model=virtio-net-pci,restrict=on,net=172.31.0.0/24,hostfwd=tcp::22-172.31.0.15:22
BOOT
  chmod +x "$folder"/hypervisor/{init,boot}
}

write_vboxmanage() {
  cat >"$folder/bin/VBoxManage" <<'WRAPPER'
#!/bin/bash
set -euo pipefail
files=${0%/*}/../hypervisor
inside() { ssh -n -F "$files/ssh_config" hypervisor "$@"; }
# Converting a disk needs no kernel module, and would take the emulated processor minutes.
[ "$1" != convertfromraw ] || exec docker exec "$(cat "$files/container")" VBoxManage "$@"
# The launcher script in /usr/bin would double the time of each command.
inside "/usr/lib/virtualbox/VBoxManage ${*@Q}"
[ "$1" = startvm ] || exit 0
# A machine that spins while it waits for its disk must give way to the threads that serve the disk.
inside 'grep -ls ^EMT /proc/[0-9]*/task/*/comm | cut -d/ -f5 | xargs -n1 chrt --idle --pid 0'
port=$(inside VBoxManage showvminfo "$2" --machinereadable | sed -n 's/^Forwarding.*"ssh,tcp,127.0.0.1,\([0-9]*\),.*/\1/p')
inside -O forward -L "127.0.0.1:$port:127.0.0.1:$port"
WRAPPER
  chmod +x "$folder/bin/VBoxManage"
}

inside() { ssh -n -F "$folder/hypervisor/ssh_config" hypervisor "$@"; }

start() {
  local image container key deadline=$((SECONDS + 1200))
  image=$(image)
  mkdir -p "$folder"/{bin,hypervisor}
  for key in key host_key; do ssh-keygen -q -t ed25519 -N '' -f "$folder/hypervisor/$key"; done
  echo "hypervisor $(cat "$folder/hypervisor/host_key.pub")" >"$folder/hypervisor/known_hosts"
  write_boot_scripts
  write_vboxmanage
  container=$(docker run --detach --init --cidfile "$folder/hypervisor/container" --publish 127.0.0.1::22 \
    --volume "$folder:$folder" --workdir "$folder" "$image" hypervisor/boot)
  cat >"$folder/hypervisor/ssh_config" <<CONFIG
HostName 127.0.0.1
Port $(docker port "$container" 22 | sed 's/.*://')
User root
IdentityFile $folder/hypervisor/key
HostKeyAlias hypervisor
UserKnownHostsFile $folder/hypervisor/known_hosts
ControlPath $folder/hypervisor/ssh
BatchMode yes
LogLevel ERROR
CONFIG
  # One lasting connection carries all commands and forwarded ports.
  until inside -M -f -N -o ConnectTimeout=30 >"$folder/hypervisor/ssh.log" 2>&1; do
    if [ "$(docker inspect --format '{{.State.Running}}' "$container")" != true ] || [ "$SECONDS" -gt "$deadline" ]; then
      echo "virtualbox-nested.sh: the QEMU guest did not come up; its console is in $folder/hypervisor.log" >&2
      docker logs "$container" >&2
      exit 1
    fi
    sleep 3
  done
  # Without these timer settings, a machine leaves the emulated processor no time for anything but its clock.
  inside "set -e
    VBoxManage setproperty machinefolder '$folder/machines'
    VBoxManage setextradata global VBoxInternal/TM/HostHzMax 100
    VBoxManage setextradata global VBoxInternal/TM/TSCMode RealTSCOffset"
}

case ${1:-} in
  image) image ;;
  start) folder=$(realpath -m "${2:?$usage}"); start ;;
  stop) [ ! -s "${2:?$usage}/hypervisor/container" ] || docker rm --force "$(cat "$2/hypervisor/container")" >/dev/null ;;
  *) echo "$usage" >&2; exit 2 ;;
esac
