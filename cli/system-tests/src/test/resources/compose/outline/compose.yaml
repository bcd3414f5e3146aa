services:
  outline: { image: "outlinewiki/outline:0.81", env_file: [{ path: ./docker.env }], ports: ["3000:3000"], expose: ["3000"], volumes: [storage-data:/var/lib/outline/data] }
  redis: { image: redis, healthcheck: { test: ["CMD", "redis-cli", "ping"], interval: 10s, timeout: 30s, retries: 3 } }
volumes: { storage-data: }
