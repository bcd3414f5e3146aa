services:
  vaultwarden: { image: "vaultwarden/server:1.32", environment: { DOMAIN: "https://vw.domain.tld", SIGNUPS_ALLOWED: false }, volumes: [vw-data:/data/], ports: [11001:80] }
volumes: { vw-data: { labels: [backup=yes] } }
