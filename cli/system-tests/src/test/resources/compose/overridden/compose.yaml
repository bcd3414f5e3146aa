services:
  web:
    image: nginx:1.25
    ports: ["80:80", "443:443"]
    environment: [A=1, B=2]
    volumes: ["/srv/a:/a", "/srv/b:/b"]
    command: [nginx]
    build: .
  debug: { image: alpine, command: [sleep, infinity] }
  web2: { image: nginx }
