terraform {
  required_version = ">= 1.0"
  required_providers {
    local = { source = "registry.terraform.io/hashicorp/local", version = "~> 2.0" }
  }
}

module "record" {
  source  = "../record"
  name    = var.name
  address = var.address
}

resource "local_file" "page" {
  filename = "files/site-${var.name}"
  content  = "${module.record.record.id} from ${basename(path.module)}"
}

output "fqdn" { value = module.record.record.id }
