services:
  homeassistant:
    image: ghcr.io/home-assistant/home-assistant:stable
    volumes: [config:/config, /etc/localtime:/etc/localtime:ro, /run/dbus:/run/dbus:ro]
    restart: unless-stopped
    privileged: true
    ports: ["8123:8123"]
  mosquitto: { image: "eclipse-mosquitto:2", ports: ["1883:1883"], volumes: [mosquitto:/mosquitto], user: "1883" }
volumes: { config: , mosquitto: }
