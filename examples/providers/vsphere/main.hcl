# Three managers and two workers on vSphere, cloned from a template with cloud-init and VMware Tools.
#
#   export VSPHERE_SERVER=... VSPHERE_USER=... VSPHERE_PASSWORD=... SKEP_STATE_PASSPHRASE=...
#   SKEP_UNSIGNED_PROVIDERS=vmware/vsphere skep init    # the registry has no signing key for it
#   skep apply

skep {
  name = "vsphere"
}

terraform {
  required_providers {
    vsphere = { source = "vmware/vsphere", version = "~> 2.16" }
  }
}

variable "names" {
  description = "The names of the vSphere objects to use. Another template replaces the hosts, one at a time."
  default = {
    datacenter = "datacenter"
    cluster    = "cluster"
    datastore  = "datastore"
    network    = "VM Network"
    template   = "debian-13"
  }
}

# Not the template's size: the provider refuses a smaller disk even for a VM that it replaces.
variable "disk_size" {
  default     = 40
  description = "The size of each host's disk in GB. It must be at least the template's."
}

locals {
  roles = { m1 = "manager", m2 = "manager", m3 = "manager", w1 = "worker", w2 = "worker" }
}

data "vsphere_datacenter" "this" {
  name = var.names.datacenter
}

data "vsphere_compute_cluster" "this" {
  name          = var.names.cluster
  datacenter_id = data.vsphere_datacenter.this.id
}

data "vsphere_datastore" "this" {
  name          = var.names.datastore
  datacenter_id = data.vsphere_datacenter.this.id
}

data "vsphere_network" "this" {
  name          = var.names.network
  datacenter_id = data.vsphere_datacenter.this.id
}

data "vsphere_virtual_machine" "template" {
  name          = var.names.template
  datacenter_id = data.vsphere_datacenter.this.id
}

cloud_init "node" {
  for_each = local.roles
}

resource "vsphere_virtual_machine" "node" {
  for_each         = local.roles
  name             = each.key
  resource_pool_id = data.vsphere_compute_cluster.this.resource_pool_id
  datastore_id     = data.vsphere_datastore.this.id
  num_cpus         = 2
  memory           = 4096
  guest_id         = data.vsphere_virtual_machine.template.guest_id
  firmware         = data.vsphere_virtual_machine.template.firmware
  scsi_type        = data.vsphere_virtual_machine.template.scsi_type

  # cloud-init's VMware data source reads these.
  extra_config = {
    "guestinfo.metadata"          = base64encode(jsonencode({ instance-id = each.key, local-hostname = each.key }))
    "guestinfo.metadata.encoding" = "base64"
    "guestinfo.userdata"          = base64encode(cloud_init.node[each.key].user_data)
    "guestinfo.userdata.encoding" = "base64"
  }

  clone {
    template_uuid = data.vsphere_virtual_machine.template.id
  }

  network_interface {
    network_id = data.vsphere_network.this.id
  }

  # A template from an OVA, such as Ubuntu's, cannot be cloned without one.
  cdrom {
    client_device = true
  }

  disk {
    label            = "disk0"
    size             = var.disk_size
    thin_provisioned = data.vsphere_virtual_machine.template.disks[0].thin_provisioned
  }
}

# The addresses come from DHCP. Reserve them, because a manager must keep its address.
host "node" {
  for_each = local.roles

  driver "provider" {
    resource        = vsphere_virtual_machine.node[each.key]
    address         = vsphere_virtual_machine.node[each.key].default_ip_address
    cloud_init      = cloud_init.node[each.key]
    live_attributes = ["annotation", "custom_attributes", "tags"]
  }
  engine {}
  swarm { role = each.value }
}

# NSX takes the default port, 4789, for itself.
swarm {
  data_path_port = 7789
}

service "web" {
  image    = "nginx:1.29"
  replicas = 2

  port {
    target    = 80
    published = 80
  }
}

output "web" {
  value = "http://${host.node["w1"].address}/"
}
