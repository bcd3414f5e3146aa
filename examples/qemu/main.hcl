# A swarm of two local QEMU virtual machines, with one service.
#
#   ./skep -chdir=examples/qemu apply

skep {
  name = "qemu"
}

host "manager" {
  driver "qemu" {
    memory        = "2g"
    publish_ports = ["8080:80"]
  }

  engine {}
  swarm { role = "manager" }
}

host "worker" {
  driver "qemu" {}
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
