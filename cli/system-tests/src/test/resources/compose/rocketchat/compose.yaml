services:
  rocketchat: { image: "registry.rocket.chat/rocketchat/rocket.chat:${RELEASE:-7.0.0}", labels: { traefik.enable: "true", "traefik.http.routers.rocketchat.rule": "Host(`${DOMAIN:-}`)" }, environment: { MONGO_URL: "${MONGO_URL:-mongodb://mongodb:27017/rocketchat?replicaSet=rs0}" }, ports: ["${BIND_IP:-0.0.0.0}:${HOST_PORT:-3000}:3000"] }
  mongodb: { image: "docker.io/bitnami/mongodb:6.0", volumes: ["mongodb_data:/bitnami/mongodb"], environment: { ALLOW_EMPTY_PASSWORD: yes } }
volumes: { mongodb_data: { driver: local } }
