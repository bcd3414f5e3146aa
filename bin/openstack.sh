#!/bin/bash
# Runs an OpenStack from Debian's packages in one container, on a network without a route out. For tests only.
# usage: bin/openstack.sh image     builds the images of the cloud and of its guests, unless they exist
#        bin/openstack.sh start     starts an empty cloud, and returns when it can boot a server
#        bin/openstack.sh stop      removes the cloud with its servers, and keeps the images
# In the container, /root/member-openrc and /root/admin-openrc hold the credentials. The parts are in bin/openstack/.
set -euo pipefail
bin=$(cd "$(dirname "$0")" && pwd)
container=skep-test-openstack
# The lower half of this network holds this machine and the cloud. The upper half holds the floating IPs.
prefix=10.254.54
needed_gigabytes=10

stop() {
  echo "skep: $*" >&2
  exit 1
}

check_machine() {
  [ "$(uname -sm)" = "Linux x86_64" ] || stop "the test cloud needs Linux on x86-64, because its guests and their network do."
  [[ ${DOCKER_HOST:-unix:} == unix:* ]] || stop "the test cloud needs a local Docker Engine, because tests connect to its network. Unset DOCKER_HOST."
  [ -c /dev/net/tun ] || stop "the test cloud needs /dev/net/tun for the network of its guests. Run: modprobe tun"
  local available
  available=$(awk '$1 == "MemAvailable:" { print int($2 / 1048576) }' /proc/meminfo)
  [ "$available" -ge "$needed_gigabytes" ] ||
    stop "the test cloud and its guests need $needed_gigabytes GB of memory, and $available GB are available. Close other programs."
}

# build_image NAME DOCKERFILE
build_image() {
  [ -z "$(docker image ls --quiet "$1")" ] || return 0
  echo "Building the image $1; this takes about three minutes" >&2
  local log
  log=$(mktemp)
  docker build --force-rm --network host --tag "$1" --file - "$bin/openstack" <<<"$2" >"$log" 2>&1 || {
    tail -n 40 "$log" >&2
    stop "cannot build $1. The whole output is in $log."
  }
  rm "$log"
}

# Sets $cloud_image and $guest_image. The packages have an image of their own, so that a change of the configuration installs nothing.
build_images() {
  local packages=(
    mariadb-server rabbitmq-server memcached python3-pymysql crudini python3-openstackclient
    keystone glance-api placement-api nova-api nova-conductor nova-scheduler nova-compute-qemu genisoimage
    neutron-api neutron-periodic-workers neutron-ovn-maintenance-worker ovn-central ovn-host
    cinder-api cinder-scheduler cinder-volume
  )
  local recipe installed
  recipe="FROM $("$bin/lab-image.sh" trixie)
RUN apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -qq --yes ${packages[*]} && apt-get clean"
  installed=skep-host:openstack-packages-$(sha256sum <<<"$recipe" | cut -c1-12)
  cloud_image=skep-host:openstack-$(cat - "$bin"/openstack/* <<<"$recipe $prefix" | sha256sum | cut -c1-12)
  build_image "$installed" "$recipe"
  build_image "$cloud_image" "FROM $installed
ENV PREFIX=$prefix
COPY . /opt/openstack/
RUN /opt/openstack/configure.sh"
  guest_image=$("$bin/cloud-image.sh" trixie "$bin/../target/images" openstack)
}

remove_cloud() {
  docker ps --all --quiet --filter "name=^$container\$" | xargs -r docker rm --force --volumes >/dev/null
  docker network ls --quiet --filter "name=^$container\$" | xargs -r docker network rm >/dev/null
}

start_cloud() {
  docker network create --internal --subnet "$prefix.0/24" --gateway "$prefix.1" "$container" >/dev/null
  # Nothing answers at the name server's address, so the cloud looks up no outside name.
  docker run --detach --name "$container" --hostname openstack --network "$container" --ip "$prefix.2" --dns "$prefix.2" \
    --cgroupns private --tmpfs /sys/fs/cgroup:rw,exec,mode=755 --tmpfs /run:exec --tmpfs /run/lock --tmpfs /tmp:exec \
    --security-opt seccomp=unconfined --security-opt apparmor=unconfined --security-opt systempaths=unconfined \
    --cap-add SYS_ADMIN --cap-add NET_ADMIN --cap-add NET_BROADCAST --cap-add SYS_NICE --cap-add SYS_PTRACE \
    --cap-add IPC_LOCK --cap-add DAC_READ_SEARCH --device /dev/net/tun \
    --volume /var/lib/nova/instances --volume /var/lib/glance/images --volume /srv/volumes \
    "$cloud_image" >/dev/null
  docker cp "$guest_image" "$container:/root/guest.qcow2"
  docker exec "$container" /opt/openstack/start.sh || {
    docker exec "$container" sh -c 'systemctl --failed; grep -hs " ERROR \| CRITICAL " /var/log/*/*.log | tail -n 30' >&2
    stop "the test cloud did not start. Its logs are in /var/log of the container $container. To remove it, run: $0 stop"
  }
}

case ${1:-} in
image)
  check_machine
  build_images
  ;;
start)
  remove_cloud
  check_machine
  build_images
  start_cloud
  ;;
stop) remove_cloud ;;
*) stop "usage: bin/openstack.sh image|start|stop" ;;
esac
