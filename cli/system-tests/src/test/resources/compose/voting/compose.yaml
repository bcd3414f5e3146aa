version: "3.9"
services:
  vote:
    image: dockersamples/examplevotingapp_vote
    build: ./vote
    ports: ["5000:80"]
    networks: [frontend]
    deploy:
      replicas: 2
      update_config: { parallelism: 2 }
      restart_policy: { condition: on-failure }
  redis:
    image: redis:alpine
    networks: [frontend]
  worker:
    image: dockersamples/examplevotingapp_worker
    networks: [frontend, backend]
  db:
    image: postgres:15-alpine
    environment: { POSTGRES_USER: postgres, POSTGRES_PASSWORD: postgres }
    volumes: ["db-data:/var/lib/postgresql/data"]
    networks: [backend]
    healthcheck:
      test: /healthchecks/postgres.sh
      interval: "5s"
  result:
    image: dockersamples/examplevotingapp_result
    ports: ["5001:80"]
    networks: [backend]
networks: { frontend: {}, backend: {} }
volumes: { db-data: {} }
