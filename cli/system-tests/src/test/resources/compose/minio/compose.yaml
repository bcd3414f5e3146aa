x-minio-common: &minio
  image: minio/minio:RELEASE.2024-11-07T00-52-20Z
  command: server --console-address ":9001" http://minio{1...2}/data{1...2}
  expose: ["9000", "9001"]
  healthcheck: { test: ["CMD", "mc", "ready", "local"], interval: 5s, timeout: 5s, retries: 5 }
services:
  minio1: { <<: *minio, hostname: minio1, volumes: [data1-1:/data1, data1-2:/data2] }
  minio2: { <<: *minio, hostname: minio2, volumes: [data2-1:/data1, data2-2:/data2] }
volumes: { data1-1: , data1-2: , data2-1: , data2-2: }
