# A swarm of two CloudStack machines, created through Apache jclouds.
#
#   export CLOUDSTACK_ENDPOINT=... CLOUDSTACK_KEY=... CLOUDSTACK_SECRET=...
#   ./skep -chdir=examples/jclouds apply

skep {
  name = "cloudstack"
}

variable "image" {
  type    = string
  default = "Debian 13*"
}

variable "security_group" {
  type        = string
  default     = "swarm"
  description = "An existing security group that allows SSH from your address and the swarm ports between its members."
}

host "manager" {
  driver "jclouds" {
    provider        = "cloudstack"
    image           = var.image
    cpus            = 2
    memory          = "4g"
    security_groups = [var.security_group]
  }
  engine {}
  swarm { role = "manager" }
}

host "worker" {
  driver "jclouds" {
    provider        = "cloudstack"
    image           = var.image
    memory          = "2g"
    security_groups = [var.security_group]
  }
  engine {}
  swarm { role = "worker" }
}

swarm {}
