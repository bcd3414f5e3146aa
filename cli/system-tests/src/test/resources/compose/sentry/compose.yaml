x-defaults: &defaults { image: "getsentry/sentry:24.11.0", environment: { SENTRY_EVENT_RETENTION_DAYS: , SENTRY_MAIL_HOST: mail }, volumes: ["sentry-data:/data"], ulimits: { nofile: 4096 }, healthcheck: &file_healthcheck { test: ["CMD-SHELL", "rm /tmp/health.txt"], interval: "30s", timeout: "1m30s", retries: 10, start_period: "10s" } }
services:
  web: { <<: *defaults, command: run web }
  cron: { <<: *defaults, command: run cron, healthcheck: { disable: true } }
  worker: { <<: *defaults, command: run worker, healthcheck: { <<: *file_healthcheck, retries: 3 } }
volumes: { sentry-data: { external: true } }
