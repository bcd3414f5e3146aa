services:
  a:
    image: alpine
    ports: [8080, 9000]
    deploy: { replicas: 0, resources: { limits: { cpus: 0.25, memory: "1073741824" } } }
  b: { image: alpine, deploy: { replicas: "2", update_config: { parallelism: 0, max_failure_ratio: 0.25 } } }
