#!/usr/bin/python3
"""Fills the test cloud as an operator would, with the administrator's credentials in the environment.

usage: populate.py identity|resources
"""

import os
import sys

import openstack
from openstack.connection import Connection

PREFIX = os.environ["PREFIX"]
ENDPOINTS = {
    ("glance", "image"): "9292",
    ("placement", "placement"): "8778",
    ("nova", "compute"): "8774/v2.1",
    ("neutron", "network"): "9696",
    ("cinder", "block-storage"): "8776/v3",
}


def add_user(cloud: Connection, name: str, project_name: str, roles: list[str]) -> None:
    project = cloud.identity.create_project(name=project_name, domain_id="default")
    user = cloud.identity.create_user(name=name, password=os.environ["OS_PASSWORD"], domain_id="default")
    for role in roles:
        cloud.identity.assign_project_role_to_user(project, user, cloud.identity.find_role(role))


def create_identity(cloud: Connection) -> None:
    add_user(cloud, "service", "service", ["admin", "service"])
    add_user(cloud, "developer", "shop", ["member"])
    for (name, kind), path in ENDPOINTS.items():
        service = cloud.identity.create_service(name=name, type=kind)
        for interface in ("public", "internal"):
            cloud.identity.create_endpoint(
                service_id=service.id, interface=interface, region_id="RegionOne", url=f"http://{PREFIX}.2:{path}"
            )


def create_networks(cloud: Connection) -> None:
    public = cloud.network.create_network(
        name="public", is_router_external=True, provider_network_type="flat", provider_physical_network="external"
    )
    cloud.network.create_subnet(
        network_id=public.id, ip_version=4, cidr=f"{PREFIX}.128/25", gateway_ip=f"{PREFIX}.129", is_dhcp_enabled=False
    )
    # Many clouds give projects this range, which is also the first that Swarm takes for its own networks.
    project = cloud.identity.find_project("shop").id
    private = cloud.network.create_network(name="private", project_id=project)
    subnet = cloud.network.create_subnet(network_id=private.id, project_id=project, ip_version=4, cidr="10.0.0.0/24")
    router = cloud.network.create_router(name="router", project_id=project, external_gateway_info={"network_id": public.id})
    cloud.network.add_interface_to_router(router, subnet_id=subnet.id)


def create_resources(cloud: Connection) -> None:
    create_networks(cloud)
    for name, vcpus, ram, disk in [
        ("m1.tiny", 1, 512, 1),
        ("m1.small", 1, 2048, 10),
        ("m1.medium", 1, 3072, 10),
        ("diskless", 1, 2048, 0),
        ("larger-than-the-host", 1, 40960, 10),
    ]:
        cloud.compute.create_flavor(name=name, vcpus=vcpus, ram=ram, disk=disk)
    with open("/root/guest.qcow2", "rb") as disk_image:
        cloud.image.create_image(
            "debian-13-genericcloud", data=disk_image, disk_format="qcow2", container_format="bare", visibility="public"
        )


{"identity": create_identity, "resources": create_resources}[sys.argv[1]](openstack.connect())
