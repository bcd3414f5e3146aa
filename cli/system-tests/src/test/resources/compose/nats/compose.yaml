services:
  nats:
    image: nats:2.10
    command: "--cluster_name NATS --cluster nats://0.0.0.0:6222 --routes=nats://tasks.nats:6222 --http_port 8222"
    ports: ["4222:4222", "8222:8222"]
    networks: ["nats"]
    deploy: { replicas: 3 }
networks: { nats: { name: nats } }
