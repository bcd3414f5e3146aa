services:
  base:
    image: myapp:1.0
    environment: { LOG: info, MODE: base }
    labels: { team: a }
    command: [serve]
    deploy: { replicas: 1 }
  api:
    extends: { service: base }
    environment: { MODE: api }
    ports: ["8000:8000"]
  worker:
    extends: base
    command: [work, --queue, default]
    labels: [queue=default]
    deploy: { replicas: 4 }
  mailer:
    extends: { file: common/mail.yaml, service: mail }
    environment: [MODE=mail]
