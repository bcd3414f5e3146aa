name: shop
services:
  web:
    image: nginx:1.27
    ports:
      - "8080:80"
    networks: [front]
    configs:
      - source: page
        target: /usr/share/nginx/html/index.html
    depends_on:
      - db
    deploy:
      replicas: 2
      labels:
        tier: front
      update_config: { parallelism: 1, delay: 10s, order: start-first }
      resources:
        limits: { cpus: "0.5", memory: 128M, pids: 100 }
  db:
    image: postgres:17
    environment:
      POSTGRES_PASSWORD_FILE: /run/secrets/db_password
      POSTGRES_USER: ${DB_USER:-shop}
    secrets: [db_password]
    volumes: ["data:/var/lib/postgresql/data"]
    networks: { front: { aliases: [database] } }
    healthcheck:
      test: ["CMD", "pg_isready", "-U", "shop"]
      interval: 10s
      retries: 5
networks:
  front:
    driver: overlay
volumes:
  data:
secrets:
  db_password:
    file: ./password.txt
configs:
  page:
    content: |
      <h1>Shop</h1>
