services:
  web:
    image: nginx:1.27
    build: !reset null
    ports: !override ["8080:80"]
    environment: { B: "3", C: "4" }
    volumes: ["/srv/other:/b:ro"]
    command: [nginx, -g, daemon off;]
    deploy: { replicas: 3 }
  debug: !reset null
