services:
  authelia:
    image: authelia/authelia:4.38
    environment:
      TZ: Europe/Berlin
      AUTHELIA_SESSION_SECRET_FILE: /run/secrets/session
    secrets: [session]
    configs: [{ source: configuration, target: /config/configuration.yml, mode: "0400" }]
    networks: { net: { aliases: [auth.example.com] } }
networks: { net: { driver: overlay } }
secrets: { session: { file: session.txt } }
configs: { configuration: { content: "theme: dark\n" } }
