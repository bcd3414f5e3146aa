services:
  broker: { image: docker.io/library/redis:7, volumes: [redisdata:/data] }
  webserver:
    image: ghcr.io/paperless-ngx/paperless-ngx:2.13
    ports: ["8000:8000"]
    volumes: [data:/usr/src/paperless/data, media:/usr/src/paperless/media, /srv/export:/usr/src/paperless/export]
    env_file: [docker-compose.env]
    environment: { PAPERLESS_REDIS: redis://broker:6379 }
  gotenberg: { image: "docker.io/gotenberg/gotenberg:8.7", command: [gotenberg, --chromium-disable-javascript=true, "--chromium-allow-list=file:///tmp/.*"] }
volumes: { data: , media: , redisdata: }
