#!/bin/bash
# Configures the installed services and creates their databases. It runs once, while bin/openstack.sh builds the image.
# Policies, quotas and API settings keep their defaults, because skep is tested against them.
set -euo pipefail
address=${PREFIX:?}.2
password=test-cloud
queue=rabbit://guest:guest@127.0.0.1

database() { echo "mysql+pymysql://openstack:$password@127.0.0.1/$1"; }

# credentials SECTION: prints the section with which one service logs in to another.
credentials() {
  cat <<END
[$1]
auth_type = password
auth_url = http://$address:5000/v3
username = service
password = $password
project_name = service
user_domain_name = Default
project_domain_name = Default
region_name = RegionOne
END
}

# configure_service FILE DATABASE: adds what all services need, and the sections on standard input.
configure_service() {
  crudini --merge "$1" <<END
[DEFAULT]
transport_url = $queue
my_ip = $address
[database]
connection = $(database "$2")
$(credentials keystone_authtoken)
www_authenticate_uri = http://$address:5000/v3
memcached_servers = 127.0.0.1:11211
service_token_roles_required = true
END
  crudini --merge "$1"
}

crudini --merge /etc/keystone/keystone.conf <<END
[database]
connection = $(database keystone)
[cache]
backend = dogpile.cache.pymemcache
memcache_servers = 127.0.0.1:11211
[identity]
password_hash_rounds = 4
END

configure_service /etc/glance/glance-api.conf glance <<END
[paste_deploy]
flavor = keystone
END

configure_service /etc/placement/placement.conf placement <<END
[placement_database]
connection = $(database placement)
END

# With a config drive, no guest asks a metadata address.
configure_service /etc/nova/nova.conf nova <<END
[DEFAULT]
force_config_drive = true
force_raw_images = false
allow_resize_to_same_host = true
initial_ram_allocation_ratio = 2.0
initial_cpu_allocation_ratio = 16.0
initial_disk_allocation_ratio = 20.0
[api_database]
connection = $(database nova_api)
[conductor]
workers = 1
[scheduler]
workers = 1
[spice]
enabled = false
[vnc]
enabled = false
[libvirt]
cpu_mode = none
disk_cachemodes = file=unsafe
[cinder]
os_region_name = RegionOne
[os_vif_ovs]
ovsdb_connection = tcp:127.0.0.1:6640
$(credentials neutron)
service_metadata_proxy = false
$(credentials placement)
$(credentials service_user)
send_service_user_token = true
END

configure_service /etc/neutron/neutron.conf neutron <<END
[DEFAULT]
service_plugins = ovn-router
rpc_workers = 0
$(credentials nova)
END
crudini --merge /etc/neutron/plugins/ml2/ml2_conf.ini <<END
[ml2]
type_drivers = flat,geneve
tenant_network_types = geneve
mechanism_drivers = ovn
extension_drivers = port_security
[ml2_type_geneve]
vni_ranges = 1:1000
max_header_size = 38
[ovn]
ovn_nb_connection = tcp:127.0.0.1:6641
ovn_sb_connection = tcp:127.0.0.1:6642
ovn_metadata_enabled = false
END

# Cinder keeps volumes as files on what it takes for an NFS share. A container's kernel may have no NFS, so a bind mount stands in.
configure_service /etc/cinder/cinder.conf cinder <<END
[DEFAULT]
enabled_backends = files
glance_api_servers = http://$address:9292
[files]
volume_driver = cinder.volume.drivers.nfs.NfsDriver
nas_host = 127.0.0.1
nas_share_path = /srv/volumes
nas_secure_file_operations = false
nas_secure_file_permissions = false
max_over_subscription_ratio = 20
$(credentials nova)
$(credentials service_user)
send_service_user_token = true
END
cat >/usr/sbin/mount.nfs <<'END'
#!/bin/sh
[ $# -eq 0 ] || exec mount --bind "${1#*:}" "$2"
END
chmod +x /usr/sbin/mount.nfs

# A container has no security module, and may not set up namespaces, control groups or higher limits for QEMU.
cat >>/etc/libvirt/qemu.conf <<'END'
security_driver = "none"
namespaces = []
cgroup_controllers = []
max_core = 0
END

# Debian starts 8 to 16 processes for each API.
for file in /etc/{keystone,glance,placement,nova,neutron,cinder}/*uwsgi.ini; do
  sed -i 's/^processes = .*/processes = 1/; s/^plugins = python3,apparmor/plugins = python3/; /^apparmor-profile/d' "$file"
done
# These two serve one request in a process, and call each other.
sed -i 's/^processes = .*/processes = 2/' /etc/nova/nova-api-uwsgi.ini /etc/neutron/neutron-api-uwsgi.ini
printf '[mysqld]\ninnodb_flush_log_at_trx_commit = 0\nmax_connections = 500\n' >/etc/mysql/mariadb.conf.d/99-test.cnf
sed -i '/^-l ::1/d' /etc/memcached.conf
# Erlang spins while it waits, and emulated guests need the processor.
printf 'NODENAME=rabbit@localhost\nSERVER_ADDITIONAL_ERL_ARGS="+sbwt none +sbwtdcpu none +sbwtdio none"\n' >>/etc/rabbitmq/rabbitmq-env.conf

mariadbd-safe --no-auto-restart
mariadb-admin --wait=30 --connect-timeout=1 ping
for name in keystone glance placement nova nova_api nova_cell0 neutron cinder; do mariadb -e "CREATE DATABASE $name"; done
mariadb -e "GRANT ALL ON *.* TO openstack@'127.0.0.1' IDENTIFIED BY '$password'"

# manage USER COMMAND...
manage() { runuser -u "$1" -- "${@:2}"; }
manage keystone keystone-manage db_sync
keystone-manage fernet_setup --keystone-user keystone --keystone-group keystone
keystone-manage credential_setup --keystone-user keystone --keystone-group keystone
manage keystone keystone-manage bootstrap --bootstrap-password "$password" --bootstrap-region-id RegionOne \
  --bootstrap-{admin,internal,public}-url="http://$address:5000/v3"
manage glance glance-manage db_sync
manage placement placement-manage db sync
manage nova nova-manage api_db sync
manage nova nova-manage cell_v2 map_cell0
manage nova nova-manage cell_v2 create_cell --name cell1
manage nova nova-manage db sync
manage neutron neutron-db-manage --config-file /etc/neutron/neutron.conf --config-file /etc/neutron/plugins/ml2/ml2_conf.ini upgrade head
manage cinder cinder-manage db sync
mariadb-admin shutdown

# write_openrc NAME USER PROJECT: the variables are those of the file that the dashboard offers.
write_openrc() {
  cat >"/root/$1-openrc" <<END
export OS_AUTH_URL=http://$address:5000/v3
export OS_PROJECT_NAME=$3
export OS_USER_DOMAIN_NAME=Default
export OS_PROJECT_DOMAIN_ID=default
export OS_USERNAME=$2
export OS_PASSWORD=$password
export OS_REGION_NAME=RegionOne
export OS_INTERFACE=public
export OS_IDENTITY_API_VERSION=3
END
}
write_openrc admin admin admin
write_openrc member developer shop

# start.sh starts the services in their order.
systemctl -q disable glance-api nova-{api,conductor,scheduler,compute} neutron-{api,periodic-workers,ovn-maintenance-worker} \
  cinder-{api,scheduler,volume}
systemctl -q mask nova-api-metadata libvirt-guests rtslib-fb-targetctl iscsid.socket dm-event.socket ssh
