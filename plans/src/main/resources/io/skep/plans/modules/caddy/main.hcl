# Caddy on ports 80 and 443. It obtains and renews a certificate for each site, and balances requests over the tasks
# of the site's service.
#
# Swarm restarts a service whose config changes, so the proxy mounts none. A job on the same node validates the
# Caddyfile, stores it in a volume, and hands it to the running proxy through a socket in that volume.

locals {
  hosts     = var.hosts == null ? null : [for host in var.hosts : host.resource]
  has_peers = try(length(local.hosts), 1) > 1

  # A Caddyfile may need the image, volumes or secrets that it comes with. A proxy without them never gets it, even in a rollback.
  directory = "/config/${substr(sha256(jsonencode(concat([var.image, var.volumes], keys(var.secrets)))), 0, 12)}"

  # Caddy allows one servers block without an address, and a block with an address inherits nothing from it.
  has_servers = can(regex("(?m)^\\s*servers\\s+\\{", var.options))
  options = (
    can(regex("(?m)^\\s*protocols\\s", var.options))
    ? var.options
    : replace(var.options, "/(?m)^[ \\t]*servers\\s.*\\{[ \\t]*(#.*)?$/", "$0\n\t\tprotocols h1 h2")
  )

  # From 2.7, Caddy keeps its certificates in memory through a reload, whichever ACME server issued them. No browser
  # trusts those of a staging server, so the proxy restarts when it leaves one.
  staging = can(regex("staging|test", var.acme.directory)) ? { ACME_STAGING = "true" } : {}

  # A request on a pooled connection to a dead host hangs for minutes, so by default each request dials the service's
  # name. Go gives the first address two seconds, and then tries the next.
  #
  # Some settings need Caddy to list the tasks itself. That is not the default, because all such lookups share one lock,
  # which a service without tasks holds while the engine asks the outside DNS.
  lists_tasks = {
    for domain, site in var.sites :
    domain => can(regex("(?m)^\\s*(lb_policy|keepalive|versions|to|import|fail_duration|unhealthy_\\w+|health_\\w+)\\s", site.proxy))
  }
  transports = {
    for domain, site in var.sites : domain => join("\n\t\t\t", compact([
      "transport http {",
      local.lists_tasks[domain] ? "dial_timeout 1s" : "dial_timeout 3s",
      can(regex("(?m)^\\s*(keepalive|versions)\\s", site.proxy)) ? "" : "keepalive off",
      "keepalive_interval 2s",
    ]))
  }

  # A service's full name is unique in the swarm. Its key in a Compose file is not.
  sites = {
    for domain, site in var.sites : domain => {
      service     = try(site.service.name, site.service)
      port        = site.port
      directives  = site.directives
      lists_tasks = local.lists_tasks[domain]
      sets_client = can(regex("(?i)x-forwarded-for", site.proxy))
      uses_tls    = can(regex("(?m)^\\s*tls(_\\w+)?\\s", site.proxy))

      # Caddy allows one transport, so the site's own lines follow the module's in the same block.
      proxy = (
        can(regex("(?m)^\\s*transport\\s", site.proxy))
        ? replace(site.proxy, "/transport[ \\t]+http[ \\t]+\\{/", local.transports[domain])
        : "${local.transports[domain]}\n\t\t}\n\t\t${site.proxy}"
      )
    }
  }

  # Caddy's own redirect to HTTPS would also redirect the challenges of the other proxies. A block for HTTP replaces it.
  site_headers = regexall("(?m)^[ \\t]*(?:(?:https?://)?[\\w*-]+(?:\\.[\\w-]+)+(?::\\d+)?[,\\s]+)+\\{", var.caddyfile)
  addresses = [
    for address in concat(keys(var.sites), regexall("[^,\\s{]+", join(" ", local.site_headers))) :
    lower(replace(replace(address, "/^https://|:443$/", ""), "/^(?:http://)?(.*):80$/", "http://$1"))
  ]
  https_only = distinct([
    for address in local.addresses : address
    if can(regex("^[\\w.-]+$", address)) && !contains(local.addresses, "http://${address}")
  ])

  has_https = var.caddyfile != "" || anytrue([for domain, site in local.sites : !startswith(domain, "http://")])

  # With this label, a plan tells when several proxies may pass the rate limit.
  uses_lets_encrypt = (
    local.has_https
    && (var.acme.directory == null || can(regex("//acme-v02\\.api\\.letsencrypt\\.org", var.acme.directory)))
    && !can(regex("(?m)^\\s*(local_certs|acme_ca)\\b", var.options))
  )
  issuer_label = local.has_peers ? { "skep.caddy.issuer" = local.uses_lets_encrypt ? "letsencrypt" : "other" } : {}

  # A proxy on another node is given the Caddyfile and orders its own certificates, so a plan need not warn of that data.
  proxy_labels = merge(local.issuer_label, { "skep.role" = "proxy", "skep.disposable-volumes" = "caddy-config caddy-data" })

  # With DOMAIN=SERVICE for each site, status tells which sites a silent host takes down. A label is not secret.
  declared_sites = concat(
    [
      for address in regexall("[^,\\s{]+", issensitive(var.caddyfile) ? "" : join(" ", local.site_headers)) :
      "${replace(address, "/^https?://|:\\d+$/", "")}="
    ],
    [for domain, site in var.sites : "${trimprefix(domain, "http://")}=${try(site.service.name, site.service)}"],
  )

  # Docker relays IPv6 clients from the private address of a bridge's gateway, so no range of trusted addresses may have
  # that one. It differs between nodes. The loaders find it in the host's routes.
  own_lines       = join("\n", concat([var.options, var.caddyfile], [for site in var.sites : "${site.directives}\n${site.proxy}"]))
  has_ranges      = can(regex("remote_ip|client_ip|trusted_proxies", local.own_lines))
  hides_gateway   = issensitive(local.has_ranges) ? nonsensitive(local.has_ranges) : local.has_ranges
  loader_networks = local.hides_gateway ? ["host"] : []

  # The Caddyfile cannot refer to the proxy, which depends on it. So the loader fills in the proxy's name.
  load       = file("${path.module}/load.sh")
  exclusion  = file("${path.module}/exclude-gateway.sh")
  loader     = local.hides_gateway ? "${local.load}${local.exclusion}" : local.load
  loader_env = { XDG_DATA_HOME = "/tmp", XDG_CONFIG_HOME = "/tmp", DIRECTORY = local.directory, SERVICE = "{{.Service.Name}}" }

  mounts = concat(
    [{ source = "caddy-config", target = "/config", read_only = false }],
    [for target, source in var.volumes : { source = source, target = target, read_only = true }],
  )
}

config "caddyfile" {
  # Where tasks.SERVICE is a public domain, skep adds a network that the proxy shares with the service.
  labels = { "skep.role" = "routes" }

  value = templatefile("${path.module}/Caddyfile.tftpl", {
    socket      = "${local.directory}/admin.sock"
    acme        = var.acme
    options     = local.options
    has_servers = local.has_servers
    caddyfile   = var.caddyfile
    sites       = local.sites
    has_peers   = local.has_peers
    https_only  = local.https_only
    redirects   = !can(regex("(?m)^\\s*auto_https\\s.*(off|disable_redirects)", var.options))
  })
}

service "reload" {
  image         = var.image
  resolve_image = var.resolve_image
  mode          = "global-job"
  host          = var.host
  on_hosts      = local.hosts
  constraints   = var.constraints
  networks      = local.loader_networks
  env           = local.loader_env
  command       = ["sh", "-ec", "${local.loader}load"]

  config {
    source = config.caddyfile
    target = "/Caddyfile"
  }

  dynamic "secret" {
    for_each = var.secrets
    content {
      source = secret.value
      target = secret.key
    }
  }

  dynamic "mount" {
    for_each = local.mounts
    content {
      type      = startswith(mount.value.source, "/") ? "bind" : "volume"
      source    = mount.value.source
      target    = mount.value.target
      read_only = mount.value.read_only
    }
  }

  restart { condition = "none" }
}

# Swarm runs no job on a node that joins or returns later. This service brings such a node the last Caddyfile that the
# job has accepted, and then sleeps.
service "sync" {
  image         = var.image
  resolve_image = var.resolve_image
  mode          = "global"
  host          = var.host
  on_hosts      = local.hosts
  constraints   = var.constraints
  networks      = local.loader_networks
  env           = local.loader_env
  endpoint_mode = "dnsrr"

  # This service changes with the sites anyway, and the proxy does not.
  labels = { "skep.sites" = join(" ", local.declared_sites) }

  command = ["sh", "-ec", <<-EOT
    ${local.loader}
    trap exit TERM
    cmp -s /tmp/Caddyfile "$DIRECTORY/Caddyfile" || load
    while :; do sleep 86400 & wait; done
  EOT
  ]

  config {
    source = config.caddyfile
    target = "/Caddyfile"
  }

  dynamic "secret" {
    for_each = var.secrets
    content {
      source = secret.value
      target = secret.key
    }
  }

  dynamic "mount" {
    for_each = local.mounts
    content {
      type      = startswith(mount.value.source, "/") ? "bind" : "volume"
      source    = mount.value.source
      target    = mount.value.target
      read_only = mount.value.read_only
    }
  }

  update {
    parallelism = 0
    monitor     = "1s"
  }

  depends_on = [service.reload]
}

# The proxies reach each other on any network of theirs. Without a site, they may have none.
network "peers" {
  count = local.has_peers && length(var.networks) == 0 && length(var.sites) == 0 ? 1 : 0
}

# Global, so that an update cannot move it away from its DNS records and certificates. Swarm updates one task at a time,
# and goes on when that task is healthy.
service "proxy" {
  image         = var.image
  resolve_image = var.resolve_image
  mode          = "global"
  host          = var.host
  on_hosts      = local.hosts
  constraints   = var.constraints
  networks      = concat(var.networks, [for peers in network.peers : peers])
  upstreams     = { for domain, site in var.sites : domain => site.service }
  public_ports  = local.has_https ? [80, 443] : [80]
  endpoint_mode = "dnsrr"
  env           = merge({ XDG_DATA_HOME = "/data", XDG_CONFIG_HOME = "/config", DIRECTORY = local.directory }, local.staging)
  labels        = local.proxy_labels
  sysctls       = var.sysctls

  # On a node that joins or returns, sync starts at the same time. The reload picks up what it stores while Caddy starts.
  command = ["sh", "-ec", <<-EOT
    until [ -e "$DIRECTORY/Caddyfile" ]; do echo "Waiting for the reload job to store a Caddyfile."; sleep 2; done
    cd "$DIRECTORY"
    until sleep 1 && caddy reload --config Caddyfile 2>/dev/null; do :; done &
    exec caddy run --config Caddyfile
  EOT
  ]

  # Host mode keeps the client's address, which the routing mesh would replace.
  dynamic "port" {
    for_each = [80, 443]
    content {
      target    = port.value
      published = port.value
      mode      = "host"
    }
  }

  dynamic "secret" {
    for_each = var.secrets
    content {
      source = secret.value
      target = secret.key
    }
  }

  dynamic "mount" {
    for_each = concat(local.mounts, [{ source = var.data, target = "/data", read_only = false }])
    content {
      type      = startswith(mount.value.source, "/") ? "bind" : "volume"
      source    = mount.value.source
      target    = mount.value.target
      read_only = mount.value.read_only
    }
  }

  health {
    command      = ["wget", "-q", "-O", "/dev/null", "http://127.0.0.1:2020/"]
    interval     = "5s"
    start_period = "1m"
  }

  # Without a delay, Swarm may stop the next proxy before it notices that the first has failed.
  update {
    delay          = local.has_peers ? "3s" : "0s"
    failure_action = "rollback"
  }

  depends_on = [service.reload]
}
