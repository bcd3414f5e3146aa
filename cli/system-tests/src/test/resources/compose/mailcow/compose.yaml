services:
  redis: { image: redis:7-alpine, sysctls: [net.core.somaxconn=4096], networks: { mail: { aliases: [redis] } }, environment: ["TZ=${TZ:-UTC}"] }
  dovecot:
    image: mailcow/dovecot:2.1
    dns: [10.0.0.53]
    cap_add: [NET_BIND_SERVICE]
    ports: ["143:143", "993:993", "${POP:-995}:995"]
    ulimits: { nproc: 65535, nofile: { soft: 20000, hard: 40000 } }
networks: { mail: { driver: overlay, ipam: { driver: default, config: [{ subnet: "${IPV4_NETWORK:-172.22.1}.0/24" }] } } }
