# A swarm of three local VirtualBox machines, with one service.
#
#   ./skep -chdir=examples/virtualbox apply

skep {
  name = "virtualbox"
}

locals {
  workers = toset(["worker-1", "worker-2"])
}

host "manager" {
  driver "virtualbox" {
    memory        = "2g"
    publish_ports = ["8080:80"]
  }

  engine {}
  swarm { role = "manager" }
}

host "worker" {
  for_each = local.workers
  name     = each.key

  driver "virtualbox" {}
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
