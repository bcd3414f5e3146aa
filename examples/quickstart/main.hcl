# A three-node swarm whose hosts are containers on this machine, and a web server on every node.
#
#   ./skep -chdir=examples/quickstart apply

skep {
  name = "quickstart"
}

locals {
  workers = toset(["worker-1", "worker-2"])
}

# The service's image. It is built from Debian packages, so no registry is needed.
archive "web" {
  file  = "images/web.tar"
  build = ["sh", "../images/make-image.sh", "images/web.tar", "web:1", "busybox-static"]
}

engine "lab" {
  preload = [archive.web.file]
}

host "manager" {
  driver "lab" { system = "debian:trixie" }
  engine { profile = engine.lab }
  swarm { role = "manager" }
}

host "worker" {
  for_each = local.workers
  name     = each.key

  driver "lab" { system = "debian:trixie" }
  engine { profile = engine.lab }
  swarm { role = "worker" }
}

swarm {}

network "front" {
  attachable = true
}

service "web" {
  image         = "web:1"
  args          = ["sh", "-c", "mkdir -p /www && echo Hello from $NODE > /www/index.html && exec httpd -f -p 80 -h /www"]
  env           = { NODE = "{{.Node.Hostname}}" }
  mode          = "global"
  networks      = [network.front]
  endpoint_mode = "dnsrr"

  port {
    target    = 80
    published = 8080
    mode      = "host"
  }
}

output "manager" {
  description = "The address of the manager"
  value       = host.manager.address
}

output "try_it" {
  description = "A command that fetches the service's page"
  value       = "curl http://${host.manager.address}:8080/"
}
