services:
  rabbitmq:
    image: rabbitmq:4-management
    hostname: "rabbit-{{.Task.Slot}}"
    ports: ["5672:5672", "15672:15672"]
    stop_signal: SIGTERM
    configs: [{ source: conf, target: /etc/rabbitmq/rabbitmq.conf }]
    secrets:
      - source: cookie
        target: /var/lib/rabbitmq/.erlang.cookie
        uid: "999"
        gid: "999"
        mode: 0o400
    healthcheck: { test: rabbitmq-diagnostics -q ping, interval: 30s, timeout: 10s, retries: 3, start_period: 1m }
configs:
  conf: { content: "cluster_name = ${NAME:-hare}\n", template_driver: golang }
secrets:
  cookie: { environment: COOKIE }
