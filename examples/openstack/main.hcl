# Three hosts in an OpenStack cloud, one swarm, one service behind port 80.
#
#   . openrc.sh
#   ./skep -chdir=examples/openstack apply -var 'office=["198.51.100.7/32"]'

skep {
  name = "meadow"
}

variable "office" {
  type        = list(string)
  default     = ["198.51.100.7/32"]
  description = "CIDR ranges that may connect over SSH."
}

variable "image" {
  type    = string
  default = "debian-13*"
}

variable "pool" {
  type        = string
  default     = "public"
  description = "The external network that provides floating IPs."
}

host "manager" {
  driver "openstack" {
    image         = var.image
    cpus          = 2
    memory        = "4g"
    floating_pool = var.pool
    ssh_from      = var.office
    open_ports    = ["80"]
  }
  engine {}
  swarm { role = "manager" }
}

host "worker" {
  count = 2
  name  = "worker-${count.index + 1}"

  driver "openstack" {
    image         = var.image
    memory        = "2g"
    floating_pool = var.pool
    ssh_from      = var.office
  }
  engine {}
  swarm { role = "worker" }
}

swarm {}

service "web" {
  image    = "nginx:1.29"
  replicas = 2

  port {
    target    = 80
    published = 80
  }
}

output "web" {
  value = "http://${host.manager.address}/"
}
