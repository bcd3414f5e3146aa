x-redis: &redis
  image: redis:7.4
  command: redis-server --appendonly yes --cluster-enabled yes
  deploy: &deploy { replicas: 1, resources: { limits: { memory: 256M } } }
services:
  redis-1: { <<: *redis, volumes: ["r1:/data"] }
  redis-2: { <<: *redis, volumes: ["r2:/data"] }
  redis-3:
    <<: [*redis]
    volumes: ["r3:/data"]
    deploy:
      <<: *deploy
      replicas: 2
volumes: { r1: , r2: , r3: }
