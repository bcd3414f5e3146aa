provider "dns" {
  update {
    # The provider needs a server even when there are no records.
    server = coalesce(var.dns_server, "127.0.0.1")
    port   = var.dns_port
  }
}

resource "dns_a_record_set" "node" {
  count = var.dns_server == null ? 0 : var.managers + var.workers

  zone      = var.dns_zone
  name      = "${var.name}-${count.index}"
  addresses = [module.nodes.addresses[count.index]]
}
