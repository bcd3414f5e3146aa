x-pg: &pg { image: "bitnami/postgresql:17", environment: &e { POSTGRESQL_REPLICATION_USER: repl, POSTGRESQL_REPLICATION_PASSWORD: repl } }
services:
  primary: { <<: *pg, environment: { <<: *e, POSTGRESQL_REPLICATION_MODE: master }, deploy: { placement: { constraints: ["node.role == manager"] } } }
  replica: { <<: *pg, environment: { <<: *e, POSTGRESQL_REPLICATION_MODE: slave, POSTGRESQL_MASTER_HOST: primary }, deploy: { replicas: 2 } }
