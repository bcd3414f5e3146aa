name  = "swarm"
image = "swarm-vm:1"
