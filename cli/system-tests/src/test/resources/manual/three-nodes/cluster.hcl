skep {
  name = "shop"
}

swarm {}

host "node" {
  for_each = { alpha = "manager", bravo = "worker", charlie = "worker" }
  name     = each.key

  driver "simulated" {}
  engine {}
  swarm { role = each.value }
}
