services:
  app:
    image: example/app:2@sha256:2cf24dba5fb0a30e26e83b2ac5b9e29e1b161e5c1fa7425e73043362938b9824
    deploy:
      replicas: 6
      update_config: { parallelism: 2, delay: 10s, failure_action: rollback, monitor: 30s, max_failure_ratio: 0.1, order: start-first }
      rollback_config: { parallelism: 0, order: stop-first, failure_action: pause }
      resources:
        limits: { cpus: '0.50', memory: 50M, pids: 1 }
        reservations: { cpus: '0.25', memory: 20M, generic_resources: [{ discrete_resource_spec: { kind: gpu, value: 2 } }] }
