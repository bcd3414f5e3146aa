# A floating address, which keepalived keeps on one of the hosts whose proxy answers. It runs as a unit of its own, so
# that a host can have several, and /etc/keepalived/keepalived.conf stays the user's.

locals {
  # A reference is one host, or the list or map of a block with count or for_each.
  is_one = try(contains(keys(var.hosts), "address"), !can([for group in var.hosts : true]))
  groups = [var.hosts, [var.hosts]][local.is_one ? 1 : 0]
  lists  = [for group in local.groups : [group, [group]][try(contains(keys(group), "address"), false) ? 1 : 0]]
  valid  = can([for group in local.lists : [for host in group : host.resource]])
  hosts = merge([
    for group in local.lists : {
      for host in group : host.resource => { address = host.address, peer = host.private_address }
    } if local.valid
  ]...)

  resources     = keys(local.hosts)
  peers         = [for host in local.hosts : host.peer]
  own_addresses = concat(local.peers, [for host in local.hosts : host.address])

  name = "keepalived-${var.router_id}"

  # SELinux lets keepalived run scripts only from here.
  script = "/usr/libexec/keepalived/${local.name}"
}

package "keepalived" {
  hosts = local.resources
  names = ["keepalived", "curl"]
}

file "script" {
  hosts    = local.resources
  path     = local.script
  mode     = "0755"
  validate = ["sh", "-n", "%s"]

  content = templatefile("${path.module}/script.sh.tftpl", {
    name = local.name
    own  = self.private_address

    # Any status will do. An open port would not: the kernel accepts connections for a proxy that hangs.
    check = coalesce(var.check, "exec curl -q --silent --head --noproxy '*' --max-time 2 http://${self.private_address}/")
  })
}

file "config" {
  hosts = local.resources
  path  = "/etc/keepalived/${local.name}.conf"

  content = templatefile("${path.module}/keepalived.conf.tftpl", {
    name            = local.name
    script          = local.script
    router_id       = var.router_id
    address         = var.address
    extra_addresses = var.extra_addresses
    own             = self.private_address
    peers           = [for peer in local.peers : peer if peer != self.private_address]

    # Priorities far apart make the backups wait for different times, so that only one takes over.
    priority = 250 - floor(240 * index(local.peers, self.private_address) / length(local.peers))
  })

  reload = ["${local.name}.service"]
}

# One block for each host, which therefore waits for the configuration of all hosts. A new host that started before the
# holder knew of it would hear nothing, and take the address too.
unit "keepalived" {
  for_each = { for host in local.resources : replace(host, "\"", "") => host }
  hosts    = [each.value]
  name     = "${local.name}.service"

  # A plan's impact quotes the description, and so names an address that stops answering.
  content = <<-EOT
    [Unit]
    Description=Floating address ${join(", ", concat([var.address], sort(var.extra_addresses)))}
    Wants=network-online.target
    # At a shutdown, the address moves before the proxy stops.
    After=network-online.target docker.service haproxy.service

    [Service]
    RuntimeDirectory=${local.name}
    ExecStartPre=${local.script} find-interfaces ${var.address}${var.interface == null ? "" : " ${var.interface}"}
    ExecStart=/usr/sbin/keepalived --dont-fork --vrrp --use-file /etc/keepalived/${local.name}.conf --pid /run/${local.name}/main.pid --vrrp_pid /run/${local.name}/vrrp.pid
    ExecReload=/bin/kill -HUP $MAINPID
    Restart=always
    RestartSec=2

    [Install]
    WantedBy=multi-user.target
  EOT

  allow {
    protocols = ["vrrp"]
    from      = local.peers
  }

  depends_on = [file.config]
}
