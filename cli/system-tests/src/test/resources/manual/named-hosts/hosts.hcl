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
  swarm { role = "worker" }
}

host "charlie" {
  driver "simulated" {}
  engine {}
  swarm { role = "worker" }
}
