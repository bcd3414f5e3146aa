# Three managers in three zones and two spot workers on Amazon EC2, one service behind port 80.
#
#   SKEP_VAR_ssh_from='["198.51.100.7/32"]' ./skep -chdir=examples/aws apply

skep {
  name = "aws-example"
}

variable "region" {
  type    = string
  default = "eu-central-1"
}

variable "ssh_from" {
  type        = list(string)
  description = "CIDR ranges that may connect over SSH. curl https://checkip.amazonaws.com prints your address."
}

variable "managers" {
  type        = number
  description = "The number of managers, each of which takes two on-demand vCPUs"
  default     = 3
}

locals {
  zones = ["a", "b", "c"]
}

host "manager" {
  count = var.managers
  name  = "manager-${count.index + 1}"

  driver "aws" {
    region     = var.region
    zones      = local.zones
    ssh_from   = var.ssh_from
    open_ports = ["80"]
  }
  engine {}
  swarm { role = "manager" }
}

# Without zones, skep chooses one that offers the instance type.
host "worker" {
  count = 2
  name  = "worker-${count.index + 1}"

  driver "aws" {
    region        = var.region
    instance_type = "c7i-flex.large"
    spot          = true
    ssh_from      = var.ssh_from
    open_ports    = ["80"]
    data_size     = "40g"
  }
  engine {}
  swarm { role = "worker" }
}

swarm {}

service "web" {
  image    = "nginx"
  replicas = 4

  port {
    published = 80
    target    = 80
  }
}

output "address" {
  value = "http://${host.manager[0].address}"
}
