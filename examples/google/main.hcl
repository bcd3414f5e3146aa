# Three managers in three zones and two workers behind them, on Google Compute Engine.
#
#   ./skep -chdir=examples/google apply -var project=my-project -var 'ssh_from=["203.0.113.7/32"]'

skep {
  name = "google"
}

variable "project" {
  type    = string
  default = "my-project"
}

variable "ssh_from" {
  description = "CIDR ranges that may connect over SSH"
  type        = list(string)
  default     = ["203.0.113.7/32"]
}

variable "workers" {
  description = "The number of workers"
  type        = number
  default     = 2
}

variable "private_workers" {
  description = "Whether the workers have no external address, which requires Cloud NAT"
  type        = bool
  default     = false
}

host "manager" {
  count = 3
  name  = "manager-${count.index + 1}"

  driver "google" {
    project      = var.project
    zones        = ["europe-west1-b", "europe-west1-c", "europe-west1-d"]
    machine_type = "e2-small"
    ssh_from     = var.ssh_from
    open_ports   = ["80"]
  }
  engine {}
  swarm { role = "manager" }
}

host "worker" {
  count = var.workers
  name  = "worker-${count.index + 1}"

  driver "google" {
    project      = var.project
    zone         = "europe-west1-b"
    machine_type = "e2-medium"
    private_only = var.private_workers
    via          = host.manager[0]
    data_disk    = "50g"
  }
  engine {}
  swarm { role = "worker" }
}

swarm {}

network "front" {}

service "web" {
  image    = "nginx:1.27"
  replicas = 4
  networks = [network.front]

  port {
    target    = 80
    published = 80
  }
}

output "manager" {
  description = "The address for reaching the service and the swarm"
  value       = host.manager[0].address
}
