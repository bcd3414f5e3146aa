services:
  proxy:
    image: haproxy:3.1
    secrets:
      - server.pem
      - { source: ca.pem, target: /etc/ssl/ca.pem, mode: 256 }
    configs: [haproxy.cfg]
secrets:
  server.pem: { file: ./certs/server.pem, labels: { kind: certificate } }
  ca.pem: { file: certs/ca.pem, name: company_ca }
configs:
  haproxy.cfg: { file: ./haproxy.cfg }
