# Three managers and two workers on Proxmox VE, cloned from a template with cloud-init.
#
#   export PROXMOX_VE_ENDPOINT=https://pve.example.org:8006/ PROXMOX_VE_API_TOKEN=...
#   export PROXMOX_VE_INSECURE=true    # only if the node still has its self-signed certificate
#   export SKEP_STATE_PASSPHRASE=...
#   skep init
#   skep apply -var template_id=9000 -var subnet=192.0.2.0/24
#
# If the clones fail with lock errors, apply with -parallelism=1.

skep {
  name = "proxmox"
}

terraform {
  required_providers {
    # Any 0.x release may break a configuration.
    proxmox = { source = "bpg/proxmox", version = "~> 0.111.1" }
  }
}

# The provider uploads snippets over SSH, because the API cannot.
provider "proxmox" {
  ssh {
    agent    = true
    username = "root"
  }
}

variable "template_id" {
  type        = number
  description = "The VM ID of a Debian or Ubuntu template with cloud-init. The hosts get its disk, so grow that to 20 GB. Another ID replaces the hosts, one at a time."
}

variable "subnet" {
  type        = string
  description = "The network of the bridge vmbr0. Its first address is the gateway, and the hosts get numbers 51 to 55."
}

variable "pve_node" {
  type    = string
  default = "pve"
}

variable "datastore" {
  type        = string
  default     = "local-lvm"
  description = "The datastore for each VM's cloud-init drive."
}

locals {
  hosts = {
    m1 = { role = "manager", number = 51 }
    m2 = { role = "manager", number = 52 }
    m3 = { role = "manager", number = 53 }
    w1 = { role = "worker", number = 54 }
    w2 = { role = "worker", number = 55 }
  }
  addresses = { for name, settings in local.hosts : name => cidrhost(var.subnet, settings.number) }
}

cloud_init "node" {
  for_each = local.hosts
}

# The datastore must allow the content type Snippets.
resource "proxmox_virtual_environment_file" "user_data" {
  for_each     = local.hosts
  node_name    = var.pve_node
  datastore_id = "local"
  content_type = "snippets"

  source_raw {
    file_name = "skep-${each.key}.yaml"
    data      = cloud_init.node[each.key].user_data
  }
}

resource "proxmox_virtual_environment_vm" "node" {
  for_each  = local.hosts
  name      = each.key
  node_name = var.pve_node

  # The node has been drained by then, and a shutdown would wait for a guest agent.
  stop_on_destroy = true

  clone {
    vm_id = var.template_id
  }

  # A clone inherits this option, and without an agent in the guest every read then waits 15 minutes.
  agent {
    enabled = false
  }

  # The provider's default type, qemu64, cannot run images that need x86-64-v2.
  cpu {
    cores = 2
    type  = "x86-64-v2-AES"
  }

  memory {
    dedicated = 4096
  }

  network_device {
    bridge = "vmbr0"
  }

  initialization {
    datastore_id      = var.datastore
    user_data_file_id = proxmox_virtual_environment_file.user_data[each.key].id

    ip_config {
      ipv4 {
        address = "${local.addresses[each.key]}/${split("/", var.subnet)[1]}"
        gateway = cidrhost(var.subnet, 1)
      }
    }
  }
}

host "node" {
  for_each = local.hosts

  driver "provider" {
    resource        = proxmox_virtual_environment_vm.node[each.key]
    address         = local.addresses[each.key]
    cloud_init      = cloud_init.node[each.key]
    live_attributes = ["description", "on_boot", "protection", "tags"]
  }
  engine {}
  swarm { role = each.value.role }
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
