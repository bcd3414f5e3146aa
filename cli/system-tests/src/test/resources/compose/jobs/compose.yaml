services:
  migrate:
    image: flyway/flyway:11
    command: [migrate]
    deploy: { mode: replicated-job, replicas: 1 }
  sweep:
    image: alpine:3.20
    command: sh -c "rm -rf /tmp/*"
    deploy: { mode: global-job }
  web: { image: nginx }
