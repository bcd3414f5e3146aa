#!/bin/bash
# Starts the cloud in a container that has just booted, and fills it. bin/openstack.sh runs this.
set -euo pipefail
prefix=${PREFIX:?}

# await WHAT COMMAND...
await() {
  local deadline=$((SECONDS + 600))
  until "${@:2}" >/dev/null 2>&1; do
    [ "$SECONDS" -lt "$deadline" ] || { echo "Gave up waiting for $1" >&2 && exit 1; }
    sleep 2
  done
}

await systemd systemctl start mariadb memcached rabbitmq-server keystone openvswitch-switch ovn-central ovn-host libvirtd
chown nova: /var/lib/nova/instances
chown glance: /var/lib/glance/images
chmod 777 /srv/volumes

# The kernel may lack Open vSwitch, so both bridges switch in user space.
ovn-nbctl set-connection ptcp:6641:127.0.0.1
ovn-sbctl set-connection ptcp:6642:127.0.0.1
ovs-vsctl set-manager ptcp:6640:127.0.0.1
ovs-vsctl add-br br-ex -- set bridge br-ex datapath_type=netdev
ovs-vsctl set open . external-ids:{ovn-bridge-datapath-type=netdev,ovn-remote=tcp:127.0.0.1:6642,ovn-bridge-mappings=external:br-ex} \
  external-ids:{ovn-encap-type=geneve,"ovn-encap-ip=$prefix.2",ovn-cms-options=enable-chassis-as-gw}

# The container answers for the floating IPs on Docker's network and routes to them, so the test machine needs no route.
ip address add "$prefix.129/25" dev br-ex
ip link set br-ex up
sysctl -q -w net.ipv4.ip_forward=1 net.ipv4.conf.eth0.proxy_arp=1 net.ipv4.neigh.eth0.proxy_delay=0
ip route flush exact default

# shellcheck source=/dev/null
. /root/admin-openrc
await Keystone curl --fail "$OS_AUTH_URL"
/opt/openstack/populate.sh identity

systemctl start placement-api glance-api neutron-{api,periodic-workers,ovn-maintenance-worker} nova-{api,conductor,scheduler} \
  cinder-{api,scheduler,volume}
for port in 8778 9292 9696 8774 8776; do await "the API on port $port" curl --fail "http://$prefix.2:$port/"; done
systemctl start nova-compute
/opt/openstack/populate.sh resources

has_hypervisor() { [ "$(mariadb -Ne 'SELECT COUNT(*) FROM placement.inventories')" -gt 0 ]; }
await "Nova's hypervisor" has_hypervisor
runuser -u nova -- nova-manage cell_v2 discover_hosts
