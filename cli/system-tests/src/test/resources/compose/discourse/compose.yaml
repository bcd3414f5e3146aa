services:
  postgresql: { image: "bitnami/postgresql:17", volumes: [postgresql_data:/bitnami/postgresql], environment: [ALLOW_EMPTY_PASSWORD=yes] }
  redis: { image: "bitnami/redis:7.4", environment: [ALLOW_EMPTY_PASSWORD=yes], volumes: [redis_data:/bitnami/redis] }
  discourse: &discourse
    image: bitnami/discourse:3
    ports: [80:3000]
    volumes: [discourse_data:/bitnami/discourse]
    environment: [DISCOURSE_HOST=www.example.com]
  sidekiq:
    <<: *discourse
    ports: []
    command: /opt/bitnami/scripts/discourse-sidekiq/run.sh
volumes:
  postgresql_data: { driver: local }
  redis_data: { driver: local }
  discourse_data: { driver: local }
