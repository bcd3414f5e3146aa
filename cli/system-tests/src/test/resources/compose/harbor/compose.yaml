services:
  core: &harbor { image: "goharbor/harbor-core:v2.12.0", cap_drop: [ALL], cap_add: [SETGID, SETUID], restart: always, networks: [harbor], logging: { driver: syslog, options: { syslog-address: "tcp://localhost:1514", tag: core } } }
  registry: { <<: *harbor, image: "goharbor/registry-photon:v2.12.0", volumes: [registry:/storage:z], logging: { driver: syslog, options: { tag: registry } } }
  portal: { <<: *harbor, image: "goharbor/harbor-portal:v2.12.0", cap_add: [CHOWN, SETGID, SETUID, NET_BIND_SERVICE] }
networks: { harbor: { external: false } }
volumes: { registry: }
