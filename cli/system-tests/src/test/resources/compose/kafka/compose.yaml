services:
  kafka:
    image: apache/kafka:3.9.0
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_AUTO_CREATE_TOPICS_ENABLE: false
      KAFKA_LOG_RETENTION_HOURS: 168
    sysctls: { net.core.somaxconn: 1024 }
    ulimits: { nofile: { soft: 100000, hard: 100000 }, nproc: 65535 }
    ports:
      - "9092-9094:9092-9094"
      - "9101/udp"
    volumes: [{ type: volume, source: logs, target: /var/lib/kafka, volume: { nocopy: true } }]
    cap_add: [SYS_RESOURCE]
    cap_drop: [NET_RAW, ALL]
volumes: { logs: { driver: local, driver_opts: { type: tmpfs, device: tmpfs, o: "size=100m" } } }
