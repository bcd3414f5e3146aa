services:
  n8n: &n8n
    image: docker.n8n.io/n8nio/n8n:1.70
    environment: [DB_TYPE=postgresdb, "N8N_ENCRYPTION_KEY=${ENCRYPTION_KEY:-key}", QUEUE_BULL_REDIS_HOST=redis]
    links: [postgres, redis]
    volumes: [n8n_storage:/home/node/.n8n]
    ports: [5678:5678]
  worker: { <<: *n8n, command: worker, ports: !reset [] }
  postgres: { image: "postgres:16" }
  redis: { image: "redis:6-alpine" }
volumes: { n8n_storage: }
