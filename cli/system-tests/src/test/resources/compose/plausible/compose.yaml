services:
  db: { image: postgres:16-alpine, restart: always, volumes: [db-data:/var/lib/postgresql/data], environment: [POSTGRES_PASSWORD=postgres] }
  events: { image: "clickhouse/clickhouse-server:24.3-alpine", ulimits: { nofile: { soft: 262144, hard: 262144 } } }
  plausible: { image: "ghcr.io/plausible/community-edition:v2.1.4", command: sh -c "/entrypoint.sh db createdb && /entrypoint.sh db migrate && /entrypoint.sh run", ports: ["127.0.0.1:8000:8000"], environment: { TMPDIR: /var/lib/plausible/tmp } }
volumes: { db-data: { driver: local } }
