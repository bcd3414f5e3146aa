services:
  postgres: { image: "postgres:latest", environment: ["POSTGRES_USER=${POSTGRES_USER:-yourUser}", "POSTGRES_PASSWORD=${POSTGRES_PW:-changeit}"], ports: ["5432:5432"], restart: always }
  pgadmin: { image: "dpage/pgadmin4:latest", environment: ["PGADMIN_DEFAULT_EMAIL=${PGADMIN_MAIL:-your@email.com}"], ports: ["5050:80"], restart: always }
