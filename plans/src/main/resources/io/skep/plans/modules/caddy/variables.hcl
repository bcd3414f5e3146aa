variable "sites" {
  type = map(object({
    service    = any
    port       = optional(number, 80)
    directives = optional(string, "")
    proxy      = optional(string, "")
  }))
  default     = {}
  nullable    = false
  description = "By domain: a reference to the service or its name in the swarm, its port, and Caddyfile lines for the site and for its reverse_proxy."

  validation {
    condition     = alltrue([for domain, site in var.sites : can(regex("^(http://)?(\\*\\.)?[A-Za-z0-9-]+(\\.[A-Za-z0-9-]+)*$", domain))])
    error_message = "Each key of sites must be one domain, such as \"app.example.org\", or \"http://app.example.org\" for a site without HTTPS. Write an international name in its xn-- form."
  }

  validation {
    condition     = alltrue([for site in var.sites : can(try(regex("(^|\\.)service\\.", site.service.resource), regex("^[A-Za-z0-9][A-Za-z0-9_.-]*$", site.service)))])
    error_message = "A site's service must be a reference, such as service.app or stack.shop.services.web, or a service's name in the swarm, without a port."
  }

  validation {
    condition     = alltrue([for site in var.sites : site.port >= 1 && site.port <= 65535 && site.port == floor(site.port)])
    error_message = "A site's port must be a whole number from 1 to 65535."
  }

  # From 2.10, the names that a wildcard covers get no certificate of their own either. Caddy signs internal names itself.
  validation {
    condition = can(regex("(?m)^\\s*(acme_dns|cert_issuer|local_certs)\\b", var.options)) || alltrue([
      for domain, site in var.sites : (
        !startswith(domain, "*.")
        || can(regex("\\.(localhost|local|internal|home\\.arpa)$", domain))
        || can(regex("(?m)^\\s*(tls|import)\\s", site.directives))
      )
    ])
    error_message = "A wildcard site gets no certificate without the DNS challenge. List its domains one by one, or give it a tls line in directives, with your own certificate or the DNS provider of your image."
  }

  validation {
    condition     = length(var.sites) > 0 || var.caddyfile != ""
    error_message = "Caddy has nothing to serve. Set sites, such as { \"app.example.org\" = { service = service.web, port = 8080 } }."
  }
}

variable "host" {
  default     = null
  description = "The host that runs Caddy, and that the domains resolve to."

  validation {
    condition     = var.host != null || var.hosts != null || var.constraints != null
    error_message = "Caddy needs to know where to run. Set host to the host that the domains resolve to, as in host = host.edge, or hosts to several."
  }
}

variable "hosts" {
  default     = null
  description = "Several hosts in place of one. Each runs Caddy, serves every site and has certificates of its own."

  validation {
    condition     = var.hosts == null || try(length([for host in var.hosts : host.resource]) > 0, false)
    error_message = "The hosts must be one or more references without quotes, such as [host.a, host.b], or a host block with count or for_each."
  }

  validation {
    condition     = var.hosts == null || var.host == null
    error_message = "Set either host or hosts."
  }
}

variable "networks" {
  default     = []
  nullable    = false
  description = "Networks for the services that are given by name. Caddy joins those of referenced services by itself."

  validation {
    condition     = can([for network in concat(var.networks) : network.resource])
    error_message = "The networks must be a list of references without quotes, such as [network.web] or [stack.shop.networks.default]."
  }
}

variable "constraints" {
  type        = list(string)
  default     = null
  description = "Constraints that select several nodes in place of one host. Every node that matches runs Caddy."
}

variable "acme" {
  type = object({
    email     = optional(string)
    directory = optional(string)
    ca_root   = optional(string)
  })
  default     = {}
  nullable    = false
  description = "The account's address, the ACME server's URL, and the path of the certificate that a private ACME server is trusted by. With an address and no URL, Caddy falls back on ZeroSSL."

  validation {
    condition     = var.acme.email == null || can(regex("^[A-Za-z0-9._%+'-]+@[A-Za-z0-9.-]+$", var.acme.email))
    error_message = "acme.email must be one address, such as \"you@example.org\"."
  }

  validation {
    condition     = var.acme.directory == null || can(regex("^https://[^\\s\"`{}#\\\\]+$", var.acme.directory))
    error_message = "acme.directory must be an HTTPS URL, such as \"https://acme-staging-v02.api.letsencrypt.org/directory\"."
  }

  validation {
    condition     = var.acme.ca_root == null || anytrue([for target in concat(keys(var.volumes), [for name, secret in var.secrets : "/run/secrets/${name}"]) : startswith(var.acme.ca_root, target) && can(regex("^[\\w./-]+$", var.acme.ca_root))])
    error_message = "acme.ca_root must be the path of a file in one of the volumes or secrets, such as \"/acme/ca.pem\"."
  }
}

variable "options" {
  type        = string
  default     = ""
  nullable    = false
  description = "Caddyfile lines for the global options block."
}

variable "caddyfile" {
  type        = string
  default     = ""
  nullable    = false
  description = "Caddyfile text with further sites and snippets."
}

variable "volumes" {
  type        = map(string)
  default     = {}
  nullable    = false
  description = "By path in the container: a volume's name or a path on the node, to mount read-only."

  validation {
    condition     = alltrue([for target, source in var.volumes : startswith(target, "/") && !can(regex("^/(config|data)(/|$)", target))])
    error_message = "Each key of volumes must be an absolute path in the container, outside /config and /data."
  }
}

variable "secrets" {
  default     = {}
  nullable    = false
  description = "By file name under /run/secrets: a reference to a secret, such as a certificate's key or a DNS token."

  validation {
    condition     = can([for name, secret in var.secrets : [regex("^[A-Za-z_][\\w.-]*$", name), regex("(^|\\.)secret\\.", secret.resource)]])
    error_message = "The secrets must map file names that start with a letter to references without quotes, such as { \"key.pem\" = secret.key }."
  }
}

variable "data" {
  type        = string
  default     = "caddy-data"
  nullable    = false
  description = "Where the certificates are stored: a volume's name, or a directory on the node."

  validation {
    condition     = can(regex("^(/.+|[A-Za-z0-9][A-Za-z0-9_.-]+)$", var.data))
    error_message = "The data must be a volume's name or an absolute path."
  }
}

variable "image" {
  type        = string
  default     = "caddy:2"
  nullable    = false
  description = "An image with Caddy 2.6 or later, sh and wget."
}

variable "resolve_image" {
  type        = string
  default     = "changed"
  nullable    = false
  description = "When to resolve the image's tag to a digest. Use \"never\" for an image that is in no registry."
}

# A reload closes a listening socket. Without this setting, the kernel resets the connections that wait in its queue.
variable "sysctls" {
  type        = map(string)
  default     = { "net.ipv4.tcp_migrate_req" = "1" }
  nullable    = false
  description = "Kernel parameters of the proxy. The default needs Linux 5.14; use {} on an older kernel."
}
