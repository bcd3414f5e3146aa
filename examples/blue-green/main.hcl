# Two releases of an application side by side, and HAProxy in front. One variable selects the release that is live.
#
#   ./skep -chdir=examples/blue-green apply
#   ./skep -chdir=examples/blue-green apply -var live=green

skep {
  name = "blue-green"
}

variable "live" {
  type        = string
  default     = "blue"
  description = "The color that gets the requests."

  validation {
    condition     = contains(["blue", "green"], var.live)
    error_message = "The live color must be blue or green, not ${var.live}."
  }
}

variable "blue" {
  type        = string
  default     = "1"
  description = "The release that blue runs: 1, 2 or 3."
}

variable "green" {
  type        = string
  default     = "2"
  description = "The release that green runs: 1, 2 or 3."
}

locals {
  releases = { blue = var.blue, green = var.green }
}

# Images from Debian packages, so that no registry is needed.
archive "images" {
  file  = "images/all.tar"
  build = ["sh", "../images/make-image.sh", "images/all.tar", "haproxy:debian,app:1,app:2,app:3", "haproxy,busybox-static"]
}

host "node" {
  for_each = { manager = "manager", worker-1 = "worker", worker-2 = "worker" }
  name     = each.key

  driver "lab" { system = "debian:trixie" }
  engine { preload = [archive.images.file] }
  swarm { role = each.value }
}

network "web" {}

service "app" {
  for_each = local.releases

  image             = "app:${each.value}"
  resolve_image     = "never"
  replicas          = 2
  env               = { PAGE = "${each.key}, release ${each.value}" }
  networks          = [network.web]
  endpoint_mode     = "dnsrr"
  stop_grace_period = "30s"

  # A stopping task keeps serving until the proxies have learned that it is stopping.
  command = ["sh", "-ec", <<-EOT
    mkdir -p /www && echo "$PAGE" > /www/index.html
    trap 'sleep 5; exit 0' TERM
    httpd -f -p 8080 -h /www & wait $!
  EOT
  ]

  health {
    command      = ["wget", "-q", "-O", "/dev/null", "http://127.0.0.1:8080/"]
    interval     = "2s"
    start_period = "10s"
  }

  update {
    order          = "start-first"
    failure_action = "rollback"
  }

  rollback { order = "start-first" }
}

module "haproxy" {
  source = "./modules/haproxy"

  image         = "haproxy:debian"
  resolve_image = "never"
  network       = network.web
  backends      = { for color in keys(local.releases) : color => { service = "app-${color}", port = 8080 } }
  live          = var.live
  port          = 80
  preview_port  = 8080

  # If one apply both deploys a release and switches to it, the switch comes last.
  depends_on = [service.app]
}

output "url" {
  description = "The live color. Every node serves it."
  value       = "http://${host.node["manager"].address}/"
}

output "preview_url" {
  description = "The idle color"
  value       = "http://${host.node["manager"].address}:8080/"
}
