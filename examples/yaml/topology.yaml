# A topology in YAML, on simulated hosts: see docs/reference/language.md.
skep:
  name: blog

variable:
  workers:
    type: number
    default: 2

host:
  manager:
    driver:
      simulated: {}
    engine: {}
    swarm:
      role: manager
  worker:
    count: "${var.workers}"
    driver:
      simulated: {}
    engine: {}
    swarm:
      role: worker

swarm: {}

network:
  front: {}

service:
  web:
    image: nginx:1.27
    replicas: 3
    networks: ["${network.front}"]
    port:
      - target: 80
        published: 8080
