skep {
  name = "shop"
}

swarm {}

host "node" {
  for_each = toset(["alpha", "bravo", "charlie"])
  name     = each.key

  driver "simulated" {}
  engine {}
  swarm { role = "manager" }
}
