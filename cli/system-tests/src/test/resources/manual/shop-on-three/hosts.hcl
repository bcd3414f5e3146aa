skep {
  name = "shop"
}

swarm {}

host "alpha" {
  driver "simulated" {}
  engine {}
  swarm { role = "manager" }
}

host "bravo" {
  driver "simulated" {}
  engine {}
  swarm { role = "manager" }
}

host "charlie" {
  driver "simulated" {}
  engine {}
  swarm { role = "manager" }
}
