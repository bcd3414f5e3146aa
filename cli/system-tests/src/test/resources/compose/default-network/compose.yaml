services:
  a: { image: alpine, command: sleep infinity }
  b: { image: alpine, command: sleep infinity, networks: [default, other] }
networks:
  default: { driver: overlay, attachable: true, labels: { kind: default } }
  other: { internal: true }
