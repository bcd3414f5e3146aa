terraform {
  required_providers {
    dns = { source = "registry.terraform.io/hashicorp/dns" }
  }
}

variable "zone" { default = "example.test." }
variable "name" {}
variable "address" { type = string }

resource "dns_a_record_set" "this" {
  zone      = var.zone
  name      = var.name
  addresses = [var.address]
}

output "record" { value = dns_a_record_set.this }
