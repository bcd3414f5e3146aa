services:
  umami: { image: "ghcr.io/umami-software/umami:postgresql-latest", ports: ["3000:3000"], environment: { DATABASE_URL: "postgresql://umami:umami@db:5432/umami" }, init: true, healthcheck: { test: ["CMD-SHELL", "curl http://localhost:3000/api/heartbeat"], interval: 5s, timeout: 5s, retries: 5 } }
  db: { image: postgres:15-alpine, environment: { POSTGRES_DB: umami } }
