services:
  pihole:
    image: pihole/pihole:2024.07.0
    ports: ["53:53/tcp", "53:53/udp", "67:67/udp", "80:80/tcp"]
    environment: { TZ: 'America/Chicago', WEBPASSWORD_FILE: /run/secrets/web }
    secrets: [web]
    volumes: ['etc:/etc/pihole', 'dnsmasq:/etc/dnsmasq.d']
    cap_add: [NET_ADMIN]
    dns: [127.0.0.1, 1.1.1.1]
secrets: { web: { environment: WEB } }
volumes: { etc: , dnsmasq: }
