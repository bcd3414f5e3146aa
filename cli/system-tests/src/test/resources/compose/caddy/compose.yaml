services:
  caddy:
    image: caddy:2-alpine
    restart: unless-stopped
    cap_add: [NET_ADMIN]
    ports: ["80:80", "443:443", "443:443/udp"]
    configs: [{ source: Caddyfile, target: /etc/caddy/Caddyfile }]
    volumes: [caddy_data:/data, caddy_config:/config]
configs: { Caddyfile: { file: ./Caddyfile } }
volumes: { caddy_data: , caddy_config: }
