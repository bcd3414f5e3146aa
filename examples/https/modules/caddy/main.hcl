# Caddy on ports 80 and 443 of one node. It obtains and renews a certificate for each site, redirects HTTP to HTTPS,
# and balances requests over the tasks of the site's service.

variable "sites" {
  type        = map(object({ service = string, port = number }))
  description = "The service's name in the swarm, and the port that it listens on, by domain."

  validation {
    condition     = length(var.sites) > 0
    error_message = "Caddy needs at least one site."
  }
}

variable "network" {
  description = "The network that Caddy shares with the services: network.NAME."
}

variable "constraints" {
  type        = list(string)
  description = "Constraints that select one node: the domains resolve to it, and it stores the certificates."
}

variable "image" {
  type        = string
  default     = "caddy:2"
  description = "An image with Caddy 2.6 or later, and wget."
}

variable "resolve_image" {
  type        = string
  default     = "changed"
  description = "When to resolve the image's tag to a digest. Use \"never\" for an image that is in no registry."
}

variable "acme" {
  type = object({
    directory = optional(string, "https://acme-v02.api.letsencrypt.org/directory")
    email     = optional(string)
    ca_volume = optional(string)
  })
  default     = {}
  description = "The ACME server and the account's address. If the server's own certificate is private, ca_volume names a volume that has it as ca.pem."
}

config "caddyfile" {
  value = templatefile("${path.module}/Caddyfile.tftpl", { sites = var.sites, acme = var.acme })
}

service "proxy" {
  image         = var.image
  resolve_image = var.resolve_image
  command       = ["caddy", "run", "--adapter", "caddyfile", "--config", "/etc/caddy/Caddyfile"]
  env           = { XDG_DATA_HOME = "/data", XDG_CONFIG_HOME = "/config" }
  networks      = [var.network]
  constraints   = var.constraints
  endpoint_mode = "dnsrr"

  # Host mode keeps the client's address, which the routing mesh would replace.
  dynamic "port" {
    for_each = [80, 443]
    content {
      target    = port.value
      published = port.value
      mode      = "host"
    }
  }

  config {
    source = config.caddyfile
    target = "/etc/caddy/Caddyfile"
  }

  # Certificates must outlive the task, because Let's Encrypt limits how often it issues them.
  mount {
    source = "caddy-data"
    target = "/data"
  }

  dynamic "mount" {
    for_each = var.acme.ca_volume == null ? [] : [var.acme.ca_volume]
    content {
      source    = mount.value
      target    = "/acme"
      read_only = true
    }
  }

  health {
    command      = ["wget", "-q", "-O", "/dev/null", "http://127.0.0.1:2019/config/"]
    interval     = "5s"
    start_period = "30s"
  }

  update { failure_action = "rollback" }
}
