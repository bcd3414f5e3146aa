services:
  mongodb: { image: "mongo:6.0", volumes: ["mongodb:/data/db"] }
  opensearch:
    image: opensearchproject/opensearch:2.18.0
    environment: ["OPENSEARCH_JAVA_OPTS=-Xms1g -Xmx1g", "discovery.type=single-node"]
    ulimits: { memlock: { hard: -1, soft: -1 }, nofile: { soft: 65536, hard: 65536 } }
  graylog:
    image: graylog/graylog:6.1
    entrypoint: "/usr/bin/tini -- wait-for-it opensearch:9200 -- /docker-entrypoint.sh"
    environment: { GRAYLOG_ROOT_PASSWORD_SHA2: "${SHA:-8c6976e5b5410415bde908bd4dee15dfb167a9c873fc4bb8a81f6f2ab448a918}" }
    ports: ["5044:5044/tcp", "1514:1514/tcp", "1514:1514/udp", "12201:12201/udp"]
volumes: { mongodb: }
