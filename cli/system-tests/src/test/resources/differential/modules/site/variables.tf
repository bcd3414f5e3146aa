variable "name" {
  type     = string
  nullable = false
  validation {
    condition     = length(var.name) > 0
    error_message = "The name must not be empty."
  }
}

variable "address" { type = string }
