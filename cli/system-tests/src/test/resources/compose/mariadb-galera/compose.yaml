services:
  node:
    image: bitnami/mariadb-galera:11
    environment: { MARIADB_GALERA_CLUSTER_ADDRESS: "gcomm://tasks.node", MARIADB_ROOT_PASSWORD_FILE: /run/secrets/root }
    secrets: [{ source: root, mode: 288 }]
    deploy: { mode: global, endpoint_mode: dnsrr, update_config: { parallelism: 1, order: stop-first, failure_action: pause }, restart_policy: { condition: on-failure, max_attempts: 5 } }
secrets: { root: { environment: GALERA_ROOT } }
