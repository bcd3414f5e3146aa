#!/bin/bash
# Fills the test cloud as an operator would, with the administrator's credentials in the environment.
# usage: populate.sh identity|resources
set -euo pipefail
prefix=${PREFIX:?}

# add_user NAME PROJECT ROLE...
add_user() {
  openstack project create "$2"
  openstack user create --password "${OS_PASSWORD:?}" "$1"
  for role in "${@:3}"; do openstack role add --project "$2" --user "$1" "$role"; done
}

# add_service NAME TYPE PORT-AND-PATH
add_service() {
  openstack service create --name "$1" "$2"
  openstack endpoint create --region RegionOne "$2" public "http://$prefix.2:$3"
}

create_identity() {
  add_user service service admin service
  add_user developer shop member
  add_service glance image 9292
  add_service placement placement 8778
  add_service nova compute 8774/v2.1
  add_service neutron network 9696
  add_service cinder block-storage 8776/v3
}

create_networks() {
  # It is shared, so that a server can also be on it without a floating IP.
  openstack network create --external --share --provider-network-type flat --provider-physical-network external public
  openstack subnet create --network public --subnet-range "$prefix.128/25" --gateway "$prefix.129" --no-dhcp public
  # Many clouds give projects this range, which is also the first that Swarm takes for its own networks.
  openstack network create --project shop private
  openstack subnet create --project shop --network private --subnet-range 10.0.0.0/24 private
  openstack router create --project shop --external-gateway public router
  openstack router add subnet router private
}

create_resources() {
  create_networks
  openstack flavor create --ram 512 --disk 1 m1.tiny
  openstack flavor create --ram 2048 --disk 10 m1.small
  openstack flavor create --ram 3072 --disk 10 m1.medium
  openstack flavor create --ram 2048 --disk 0 diskless
  openstack flavor create --ram 2048 --disk 1000000 larger-than-the-host
  openstack image create --public --disk-format qcow2 --file /root/guest.qcow2 debian-13-genericcloud
}

"create_${1:?usage: populate.sh identity|resources}" >/dev/null
