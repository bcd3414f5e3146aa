services:
  server: { image: "zabbix/zabbix-server-pgsql:alpine-7.0-latest", ports: ["10051:10051"], env_file: [env_vars/.env_srv], secrets: [POSTGRES_USER, POSTGRES_PASSWORD], ulimits: { nproc: 65535, nofile: { soft: 20000, hard: 40000 } }, deploy: { resources: { limits: { cpus: '0.70', memory: 1G }, reservations: { cpus: '0.5', memory: 512M } } }, networks: { backend: { aliases: [zabbix-server] }, frontend: }, stop_grace_period: 30s, sysctls: [net.ipv4.ip_local_port_range=1024 64999, net.ipv4.conf.all.accept_redirects=0], labels: { com.zabbix.description: Server } }
  db: { image: "postgres:16-alpine", secrets: [POSTGRES_USER, POSTGRES_PASSWORD], networks: { backend: }, environment: { POSTGRES_PASSWORD_FILE: /run/secrets/POSTGRES_PASSWORD } }
networks: { frontend: { driver: bridge }, backend: { internal: true } }
secrets: { POSTGRES_USER: { file: env_vars/.POSTGRES_USER }, POSTGRES_PASSWORD: { file: env_vars/.POSTGRES_PASSWORD } }
