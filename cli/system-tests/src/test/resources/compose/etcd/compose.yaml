services:
  etcd:
    image: quay.io/coreos/etcd:v3.5.17
    entrypoint: ["/usr/local/bin/etcd"]
    command: ["--name", "etcd-{{.Task.Slot}}", "--data-dir", "/etcd-data"]
    deploy:
      replicas: 3
      rollback_config: { parallelism: 1, delay: 5s, monitor: 20s, max_failure_ratio: 0, order: stop-first }
      placement: { preferences: [{ spread: node.labels.rack }, { spread: node.id }] }
    tmpfs: /etcd-data
