services:
  fluentd:
    image: fluent/fluentd:v1.17
    ports: ["24224:24224", "24224:24224/udp"]
    configs: [{ source: fluent, target: /fluentd/etc/fluent.conf }]
  app: { image: nginx, logging: { driver: fluentd, options: { fluentd-async: "true" } } }
configs: { fluent: { content: "<source>\n  @type forward\n</source>\n" } }
