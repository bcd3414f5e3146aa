variable "driver" {
  type        = string
  default     = "simulated"
  description = "Where the hosts come from."

  validation {
    condition     = contains(["simulated", "lab"], var.driver)
    error_message = "The driver must be simulated or lab, not ${var.driver}."
  }
}

variable "pools" {
  type = map(object({
    hosts  = number
    labels = optional(map(string), {})
    engine = optional(string, "28.5")
  }))
  description = "Pools of identical workers. Each node has the label pool, set to its pool's name."

  default = {
    front = { hosts = 2 }
    data  = { hosts = 1, labels = { disk = "ssd" } }
  }

  validation {
    condition     = alltrue([for pool in values(var.pools) : pool.hosts >= 1])
    error_message = "A pool needs at least one host. Omit the pool instead."
  }
}

variable "managers" {
  type        = number
  default     = 3
  description = "The number of managers. An odd number gives the best fault tolerance."

  validation {
    condition     = var.managers % 2 == 1
    error_message = "${var.managers} managers tolerate no more failures than ${var.managers - 1}. Use an odd number."
  }
}

variable "release" {
  type        = string
  default     = "1.27"
  description = "The version of the shop's pages."

  validation {
    condition     = can(regex("^\\d+\\.\\d+$", var.release))
    error_message = "A release must look like 1.27, not ${var.release}."
  }
}

variable "ports" {
  type        = map(number)
  default     = { http = 8080, https = 8443 }
  description = "The published port for each protocol."
}

variable "mail_password" {
  type        = string
  sensitive   = true
  default     = null
  description = "The mail password. Set it with SKEP_VAR_mail_password. Without it, the shop sends no mail."
}
