# A swarm on existing machines that you can reach over SSH.
#
#   ./skep -chdir=examples/generic apply -var 'manager=10.0.0.10' -var 'workers={ bravo = "10.0.0.11" }'

skep {
  name = "generic"
}

variable "manager" {
  description = "The address of the manager."
  type        = string
  default     = "192.0.2.10"
}

variable "workers" {
  description = "The address of each worker, by its name."
  type        = map(string)
  default     = { bravo = "192.0.2.11", charlie = "192.0.2.12" }
}

variable "user" {
  description = "The SSH user: root, or a user with sudo."
  type        = string
  default     = "root"
}

variable "key" {
  description = "The SSH private key file. Default: the SSH agent's keys."
  type        = string
  default     = null
}

variable "known_hosts" {
  description = "The file with the machines' host keys. Default: ~/.ssh/known_hosts."
  type        = string
  default     = null
}

host "alpha" {
  driver "generic" {
    address     = var.manager
    user        = var.user
    key         = var.key
    known_hosts = var.known_hosts
  }

  engine {}
  swarm { role = "manager" }
}

host "worker" {
  for_each = var.workers
  name     = each.key

  driver "generic" {
    address     = each.value
    user        = var.user
    key         = var.key
    known_hosts = var.known_hosts
  }

  engine {}
  swarm { role = "worker" }
}

swarm {}
