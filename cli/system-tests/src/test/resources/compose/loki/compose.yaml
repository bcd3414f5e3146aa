services:
  read: &loki { image: "grafana/loki:3.3.0", command: "-config.file=/etc/loki/config.yaml -target=read", ports: [3101:3100, "7946", "9095"], configs: [{ source: loki, target: /etc/loki/config.yaml }], networks: { loki: { aliases: [loki] } } }
  write: { <<: *loki, command: "-config.file=/etc/loki/config.yaml -target=write", ports: ["3102:3100"] }
networks: { loki: }
configs: { loki: { content: "auth_enabled: true\n" } }
