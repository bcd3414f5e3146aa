services:
  server:
    image: drone/drone:2
    ports: ["80:80"]
    environment: { DRONE_GITEA_SERVER: "https://git.example", DRONE_RPC_SECRET: "${RPC:-bea26a2221fd8090ea38720fc445eca6}" }
    volumes: [data:/data]
  runner:
    image: drone/drone-runner-docker:1
    environment: [DRONE_RPC_HOST=server, "DRONE_RPC_SECRET=${RPC:-bea26a2221fd8090ea38720fc445eca6}", DRONE_RUNNER_CAPACITY=2]
    volumes: [/var/run/docker.sock:/var/run/docker.sock]
    deploy: { replicas: 2, placement: { max_replicas_per_node: 2 } }
volumes: { data: }
