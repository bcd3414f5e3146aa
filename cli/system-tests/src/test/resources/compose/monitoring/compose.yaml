configs:
  prometheus:
    file: ./prometheus/prometheus.yml
  alerts:
    content: |
      groups: []
services:
  prometheus:
    image: prom/prometheus:v3.0.0
    command:
      - --config.file=/etc/prometheus/prometheus.yml
      - --storage.tsdb.retention.time=15d
    configs:
      - source: prometheus
        target: /etc/prometheus/prometheus.yml
        uid: "65534"
        gid: "65534"
        mode: 0440
      - alerts
    volumes: [tsdb:/prometheus]
    deploy:
      placement:
        constraints:
          - node.role == manager
        preferences:
          - spread: node.labels.zone
        max_replicas_per_node: 1
      restart_policy: { condition: on-failure, delay: 5s, max_attempts: 3, window: 120s }
  node-exporter:
    image: prom/node-exporter:v1.8.2
    command: --path.rootfs=/host --collector.filesystem.ignored-mount-points "^/(sys|proc|dev)($$|/)"
    volumes:
      - type: bind
        source: /
        target: /host
        read_only: true
        bind: { propagation: rslave }
    deploy: { mode: global, endpoint_mode: dnsrr }
  grafana:
    image: grafana/grafana:${GRAFANA_VERSION:-11.3.0}
    ports: ["${GRAFANA_PORT-3000}:3000"]
    environment:
      GF_SECURITY_ADMIN_PASSWORD__FILE: /run/secrets/admin
    secrets: [admin]
    logging:
      driver: json-file
      options: { max-size: 10m, max-file: "3" }
secrets:
  admin: { file: admin.txt }
volumes:
  tsdb:
