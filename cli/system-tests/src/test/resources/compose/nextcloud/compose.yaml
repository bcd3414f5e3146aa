services:
  db:
    image: postgres:16
    env_file: db.env
    volumes: [db:/var/lib/postgresql/data:Z]
  redis:
    image: redis:alpine
  app:
    image: nextcloud:fpm-alpine
    volumes: [nextcloud:/var/www/html:z]
    env_file: [db.env, { path: more.env, required: false }]
    environment: { POSTGRES_HOST: db, REDIS_HOST: redis }
  web:
    image: nginx:1.27
    ports: ["127.0.0.1:8081:80"]
    volumes: ["nextcloud:/var/www/html:z,ro"]
  cron:
    image: nextcloud:fpm-alpine
    entrypoint: /cron.sh
    volumes: [nextcloud:/var/www/html:z]
volumes: { db: , nextcloud: }
