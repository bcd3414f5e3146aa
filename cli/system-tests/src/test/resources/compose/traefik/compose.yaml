services:
  traefik:
    image: traefik:v3.2
    command:
      - --providers.swarm.endpoint=unix:///var/run/docker.sock
      - --entrypoints.web.address=:80
    ports:
      - { target: 80, published: 80, mode: host }
      - { target: 443, published: 443, protocol: tcp, mode: host }
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
    networks: [public]
    deploy:
      placement: { constraints: ["node.role==manager"] }
      labels:
        - traefik.enable=true
        - traefik.http.routers.api.rule=Host(`traefik.localhost`)
  whoami:
    image: traefik/whoami
    networks: [public]
    deploy:
      replicas: 3
      labels: ["traefik.http.services.whoami.loadbalancer.server.port=80"]
networks:
  public:
    name: traefik_public
    attachable: true
