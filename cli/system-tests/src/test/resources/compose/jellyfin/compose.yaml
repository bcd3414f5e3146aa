services:
  jellyfin:
    image: jellyfin/jellyfin:10.10.3
    user: 1000:1000
    ports: ["8096:8096/tcp", "7359:7359/udp"]
    volumes: [config:/config, cache:/cache, { type: bind, source: /srv/media, target: /media, read_only: true }]
    environment: [JELLYFIN_PublishedServerUrl=http://example.com]
    extra_hosts: ["host.docker.internal:10.0.0.1"]
volumes: { config: , cache: }
