version: "3.4"
services:
  web: { image: nginx, networks: [outside], volumes: ["old:/old"] }
networks: { outside: { external: { name: outside } } }
volumes: { old: { external: true } }
