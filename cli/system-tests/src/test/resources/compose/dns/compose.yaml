services:
  resolver:
    image: coredns/coredns:1.12.0
    dns: 1.1.1.1
    dns_search: [corp.example]
    dns_opt: [ndots:2]
    extra_hosts: ["somehost:162.242.195.82", "other=10.0.0.1"]
    group_add: ["101"]
    tty: true
    stdin_open: true
    ports: [{ target: 53, published: 53, protocol: udp }, { target: 53, published: 53, protocol: tcp }]
    working_dir: /work
  other:
    image: alpine
    extra_hosts: { db: 10.0.0.2 }
    healthcheck: { disable: true }
