x-zoo: &zoo { image: "zookeeper:3.9", environment: &z { ZOO_SERVERS: "server.1=zoo1:2888:3888;2181 server.2=zoo2:2888:3888;2181" }, restart: always }
services:
  zoo1: { <<: *zoo, hostname: zoo1, ports: [2181:2181], environment: { <<: *z, ZOO_MY_ID: 1 } }
  zoo2: { <<: *zoo, hostname: zoo2, ports: [2182:2181], environment: { <<: *z, ZOO_MY_ID: 2 } }
