# Three Droplets at DigitalOcean, one swarm, one service behind port 80.
#
#   export DIGITALOCEAN_TOKEN=...
#   SKEP_VAR_ssh_from='["198.51.100.7/32"]' ./skep -chdir=examples/digitalocean apply

skep {
  name = "droplets"
}

variable "ssh_from" {
  type        = list(string)
  description = "CIDR ranges that may connect over SSH. curl https://checkip.amazonaws.com prints your address."
}

host "manager" {
  driver "digitalocean" {
    region     = "fra1"
    size       = "s-2vcpu-4gb"
    ssh_from   = var.ssh_from
    open_ports = ["80"]
  }
  engine {}
  swarm { role = "manager" }
}

host "worker" {
  count = 2
  name  = "worker-${count.index + 1}"

  driver "digitalocean" {
    region   = "fra1"
    ssh_from = var.ssh_from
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
