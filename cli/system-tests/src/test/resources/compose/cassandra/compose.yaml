services:
  seed: &node
    image: cassandra:5
    environment: &env { CASSANDRA_CLUSTER_NAME: test, CASSANDRA_SEEDS: seed, MAX_HEAP_SIZE: 512M, HEAP_NEWSIZE: 100M }
    volumes: [seed:/var/lib/cassandra]
    ulimits: { memlock: -1, nproc: 32768, nofile: 100000 }
    healthcheck: { test: ["CMD-SHELL", "nodetool status | grep -q UN"], interval: 30s, timeout: 20s, retries: 10, start_period: 2m }
  second: { <<: *node, volumes: [second:/var/lib/cassandra] }
volumes: { seed: , second: }
