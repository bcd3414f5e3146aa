services:
  roach1: &roach
    image: cockroachdb/cockroach:v24.3.0
    command: start --insecure --join=roach1,roach2,roach3
    hostname: roach1
    volumes: [roach1:/cockroach/cockroach-data]
    networks: [roachnet]
    stop_grace_period: 1m
  roach2: { <<: *roach, hostname: roach2, volumes: [roach2:/cockroach/cockroach-data] }
  roach3: { <<: *roach, hostname: roach3, volumes: [roach3:/cockroach/cockroach-data] }
  init: { image: "cockroachdb/cockroach:v24.3.0", command: init --insecure --host=roach1, networks: [roachnet], deploy: { mode: replicated-job, restart_policy: { condition: on-failure } } }
networks: { roachnet: { driver: bridge } }
volumes: { roach1: , roach2: , roach3: }
