name: immich
services:
  server:
    image: ghcr.io/immich-app/immich-server:${IMMICH_VERSION:-release}
    volumes: [upload:/usr/src/app/upload, /etc/localtime:/etc/localtime:ro]
    env_file: [.env]
    ports: ['2283:2283']
    depends_on: [redis, database]
  redis: { image: "redis:6.2-alpine@sha256:eaba718fecd1196d88533de7ba49bf903ad33664a92debb24660a922ecd9cac8", healthcheck: { test: "redis-cli ping || exit 1" } }
  database:
    image: tensorchord/pgvecto-rs:pg14-v0.2.0
    environment: { POSTGRES_PASSWORD: "${DB_PASSWORD}", POSTGRES_USER: "${DB_USERNAME}", POSTGRES_INITDB_ARGS: --data-checksums }
    command: >-
      postgres -c shared_preload_libraries=vectors.so
      -c 'search_path="$$user", public, vectors'
      -c max_wal_size=2GB
    volumes: [db:/var/lib/postgresql/data]
volumes: { upload: , db: }
