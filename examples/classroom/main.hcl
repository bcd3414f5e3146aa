# A three-node swarm for each student. Every workspace gets its own, which expires after a day's class.

skep {
  name          = "class"
  expires_after = "8h"
}

variable "driver" {
  type        = string
  default     = "simulated"
  description = "Where the hosts come from: simulated or lab."
}

host "node" {
  count  = 3
  driver = { (var.driver) = {} }

  engine {}
  swarm { role = count.index == 0 ? "manager" : "worker" }
}

swarm {}

output "manager" {
  value = host.node[0].address
}
