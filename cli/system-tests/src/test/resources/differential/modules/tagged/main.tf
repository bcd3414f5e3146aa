terraform {
  required_providers {
    restapi = {
      source                = "registry.terraform.io/hashicorp/restapi"
      configuration_aliases = [restapi.target]
    }
  }
}

variable "name" { type = string }
variable "settings" {
  type = object({ size = optional(number, 1), tags = optional(map(string), {}) })
}

resource "restapi_object" "this" {
  provider = restapi.target
  path     = "/${var.name}"
  data     = jsonencode(merge(var.settings.tags, { id = "1", size = var.settings.size }))
  lifecycle {
    postcondition {
      condition     = self.id == "1"
      error_message = "The server changed the ID."
    }
  }
}

output "size" { value = restapi_object.this.api_data.size }
