services:
  influxdb:
    image: influxdb:2
    ports: [8086:8086]
    environment: { DOCKER_INFLUXDB_INIT_MODE: setup, DOCKER_INFLUXDB_INIT_PASSWORD_FILE: /run/secrets/influx-password, DOCKER_INFLUXDB_INIT_ADMIN_TOKEN_FILE: /run/secrets/influx-token }
    secrets: [influx-password, influx-token]
    volumes: [{ type: volume, source: data, target: /var/lib/influxdb2 }]
  telegraf: { image: "telegraf:1.32", volumes: ["/:/hostfs:ro"], environment: { HOST_MOUNT_PREFIX: /hostfs }, deploy: { mode: global } }
secrets: { influx-password: { file: p.txt }, influx-token: { file: t.txt } }
volumes: { data: }
