services:
  clickhouse:
    image: clickhouse/clickhouse-server:24.8
    ulimits: { nofile: { soft: 262144, hard: 262144 } }
    cap_add: [SYS_NICE, IPC_LOCK]
    ports: [{ name: http, target: 8123, published: "8123", app_protocol: http }, { target: 9000, published: 9000 }]
    environment: { CLICKHOUSE_DEFAULT_ACCESS_MANAGEMENT: 1 }
    volumes: ["data:/var/lib/clickhouse"]
volumes: { data: }
