x-java: &java
  ulimits:
    memlock: { soft: -1, hard: -1 }
    nofile: 65536
  stop_grace_period: 2m
x-environment: &common
  cluster.name: docker-cluster
  bootstrap.memory_lock: "true"
  ES_JAVA_OPTS: "-Xms512m -Xmx512m"
services:
  es01:
    <<: *java
    image: elasticsearch:8.17.0
    environment:
      <<: *common
      node.name: es01
      discovery.seed_hosts: es02
    volumes: [data01:/usr/share/elasticsearch/data]
    ports: ["9200:9200"]
    networks: [elastic]
  es02:
    <<: *java
    image: elasticsearch:8.17.0
    environment:
      <<: *common
      node.name: es02
      discovery.seed_hosts: es01
    volumes: [data02:/usr/share/elasticsearch/data]
    networks: [elastic]
  kibana:
    image: kibana:8.17.0
    depends_on:
      es01:
        condition: service_healthy
    networks: [elastic]
    ports:
      - target: 5601
        published: "5601"
        mode: host
volumes:
  data01: { driver: local }
  data02: { driver: local }
networks:
  elastic: { driver: overlay, attachable: true }
