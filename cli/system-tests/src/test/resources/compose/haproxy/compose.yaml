services:
  lb:
    image: haproxy:3.1-alpine
    sysctls: { net.ipv4.ip_unprivileged_port_start: 0 }
    ports:
      - { target: 80, published: 80, protocol: tcp, mode: ingress }
      - { target: 8404, published: 8404, mode: host }
    configs: [{ source: cfg, target: /usr/local/etc/haproxy/haproxy.cfg }]
    user: "99"
  web: { image: traefik/whoami, deploy: { endpoint_mode: dnsrr, replicas: 3 } }
configs: { cfg: { content: "defaults\n  mode http\n" } }
