services:
  crowdsec:
    image: crowdsecurity/crowdsec:v1.6.4
    environment:
      - COLLECTIONS=crowdsecurity/traefik
      - GID=${GID-1000}
      - EMPTY=
    volumes: [/var/log/auth.log:/logs/auth.log:ro, db:/var/lib/crowdsec/data/, config:/etc/crowdsec/]
    security_opt: [no-new-privileges=true]
volumes: { db: , config: }
