services:
  netbox: &netbox
    image: docker.io/netboxcommunity/netbox:${VERSION-v4.1-3.0.2}
    depends_on: [postgres, redis]
    env_file: env/netbox.env
    user: 'unit:root'
    healthcheck: { test: curl -f http://localhost:8080/login/ || exit 1, start_period: 90s, timeout: 3s, interval: 15s }
    volumes: [media:/opt/netbox/netbox/media:rw]
  worker:
    <<: *netbox
    command: [/opt/netbox/venv/bin/python, /opt/netbox/netbox/manage.py, rqworker]
    healthcheck: { test: ps -aux | grep -v grep | grep -q rqworker || exit 1 }
  postgres: { image: "docker.io/postgres:16-alpine", env_file: env/postgres.env }
  redis: { image: "docker.io/valkey/valkey:8.0-alpine", command: ["sh", "-c", "valkey-server --appendonly yes --requirepass $$REDIS_PASSWORD"], env_file: [env/redis.env] }
volumes: { media: { driver: local } }
