# Terraform providers that need no account, beside simulated hosts: see docs/guides/providers.md.

terraform {
  required_providers {
    local  = { source = "hashicorp/local", version = "~> 2.5" }
    random = { source = "hashicorp/random", version = "~> 3.6" }
    tls    = { source = "hashicorp/tls", version = "~> 4.0" }
  }
}

host "node" {
  for_each = { alpha = "manager", bravo = "worker" }
  driver "simulated" {}
  engine {}
  swarm { role = each.value }
}

resource "random_password" "api" { length = 32 }

resource "tls_private_key" "web" {
  algorithm   = "ECDSA"
  ecdsa_curve = "P256"
}

# A provider's resource can refer to hosts, even before they exist.
resource "tls_self_signed_cert" "web" {
  private_key_pem       = tls_private_key.web.private_key_pem
  ip_addresses          = [for node in host.node : node.address]
  validity_period_hours = 8760
  allowed_uses          = ["digital_signature", "server_auth"]
  subject { common_name = "web" }
}

# The certificate is public, but was computed from a secret, so skep treats it as one unless told otherwise.
resource "local_file" "certificate" {
  filename = "web.crt"
  content  = nonsensitive(tls_self_signed_cert.web.cert_pem)
}

secret "api" { value = random_password.api.result }
secret "key" { value = tls_private_key.web.private_key_pem }
config "certificate" { value = local_file.certificate.content }

service "web" {
  image    = "nginx:1.27"
  replicas = 2
  secret { source = secret.api }
  secret { source = secret.key }
  config { source = config.certificate }
}

output "api_token" {
  value     = random_password.api.result
  sensitive = true
}
