services:
  agent:
    image: example/agent:1
    volumes:
      - type: bind
        source: /var/run/docker.sock
        target: /var/run/docker.sock
      - type: bind
        source: /proc
        target: /host/proc
        read_only: true
      - { type: bind, source: /sys, target: /host/sys, read_only: true, bind: { propagation: rprivate } }
    deploy: { mode: global }
