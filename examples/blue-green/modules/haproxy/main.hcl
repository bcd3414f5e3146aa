# HAProxy in front of a blue and a green service.
#
# Swarm restarts a service whose configuration changes, so HAProxy's does not say which color is live. A second
# service, the switch, tells the running proxies. Changing var.live replaces only the switch's task.

variable "backends" {
  type = object({
    blue  = object({ service = string, port = number })
    green = object({ service = string, port = number })
  })
  description = "Each color's service, by its name in the swarm, and the port that it listens on."
}

variable "live" {
  type        = string
  description = "The color that gets the requests."

  validation {
    condition     = contains(["blue", "green"], var.live)
    error_message = "The live color must be blue or green, not ${var.live}."
  }
}

variable "network" {
  description = "The network that HAProxy shares with the backends: network.NAME."
}

variable "port" {
  type        = number
  default     = 80
  description = "The published port for the live color."
}

variable "preview_port" {
  type        = number
  default     = null
  description = "The published port for the idle color. Default: none."
}

variable "health_path" {
  type        = string
  default     = "/"
  description = "The path that HAProxy requests to check a task."
}

variable "max_tasks" {
  type        = number
  default     = 10
  description = "The most tasks of one color that get requests."
}

variable "constraints" {
  type        = list(string)
  default     = []
  description = "The nodes that run HAProxy. Default: all."
}

variable "control_subnet" {
  type        = string
  default     = "10.254.0.0/24"
  description = "A free subnet for the network between the switch and the proxies."
}

variable "image" {
  type        = string
  default     = "haproxy:lts-alpine"
  description = "An image with HAProxy 2.6 or later, and BusyBox."
}

variable "resolve_image" {
  type        = string
  default     = "changed"
  description = "When to resolve the image's tag to a digest. Use \"never\" for an image that is in no registry."
}

network "control" {
  subnet   = var.control_subnet
  internal = true
}

config "haproxy" {
  value = templatefile("${path.module}/haproxy.cfg.tftpl", {
    backends       = var.backends
    health_path    = var.health_path
    max_tasks      = var.max_tasks
    control_subnet = var.control_subnet
  })
}

service "proxy" {
  image         = var.image
  resolve_image = var.resolve_image
  command       = ["haproxy", "-W", "-db", "-f", "/haproxy.cfg"]
  user          = "nobody"
  mode          = "global"
  constraints   = var.constraints
  endpoint_mode = "dnsrr"
  stop_signal   = "SIGUSR1"

  network { source = var.network }

  network {
    source  = network.control
    aliases = ["proxies"]
  }

  dynamic "port" {
    for_each = { for target, published in { "8000" = var.port, "8001" = var.preview_port } : target => published if published != null }
    content {
      target    = tonumber(port.key)
      published = port.value
      mode      = "host"
    }
  }

  config {
    source = config.haproxy
    target = "/haproxy.cfg"
  }

  update { failure_action = "rollback" }
}

config "switch" {
  value = file("${path.module}/switch.sh")
}

service "switch" {
  image         = var.image
  resolve_image = var.resolve_image
  command       = ["sh", "/switch.sh", var.live]
  user          = "nobody"
  networks      = [network.control]
  constraints   = var.constraints
  endpoint_mode = "dnsrr"

  config {
    source = config.switch
    target = "/switch.sh"
  }

  # Healthy once every proxy has switched, so apply waits for that. If one refuses, Swarm restores the previous color.
  health {
    command      = ["test", "-e", "/tmp/switched"]
    interval     = "2s"
    start_period = "20s"
  }

  # Two switches must never run at once.
  update {
    order          = "stop-first"
    failure_action = "rollback"
  }

  depends_on = [service.proxy]
}
