services:
  setup: { image: "docker.elastic.co/elasticsearch/elasticsearch:8.17.0", profiles: [setup], init: true, entrypoint: ["/entrypoint.sh"] }
  elasticsearch:
    image: docker.elastic.co/elasticsearch/elasticsearch:8.17.0
    volumes: ["elasticsearch:/usr/share/elasticsearch/data:Z"]
    ports: [9200:9200, 9300:9300]
    environment: { node.name: elasticsearch, ES_JAVA_OPTS: -Xms512m -Xmx512m, ELASTIC_PASSWORD: "${ELASTIC_PASSWORD:-}" }
    configs: [{ source: es, target: /usr/share/elasticsearch/config/elasticsearch.yml }]
  logstash:
    image: docker.elastic.co/logstash/logstash:8.17.0
    ports: [5044:5044, 50000:50000/tcp, 50000:50000/udp, 9600:9600]
configs: { es: { file: config/elasticsearch.yml } }
volumes: { elasticsearch: }
