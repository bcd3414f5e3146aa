name: stats
services:
  web:
    image: ghcr.io/umami-software/umami:postgresql-latest
    ports: ["3000:3000"]
    environment:
      DATABASE_URL: postgresql://postgres:${DB_PASSWORD}@db/postgres
  db:
    image: postgres:17
    environment:
      POSTGRES_PASSWORD: ${DB_PASSWORD}
    volumes: ["./pgdata:/var/lib/postgresql/data"]
