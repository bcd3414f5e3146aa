version: '3.3'
services:
  app: { image: "swarmpit/swarmpit:1.9", environment: [SWARMPIT_DB=http://db:5984], volumes: [/var/run/docker.sock:/var/run/docker.sock:ro], ports: [888:8080], networks: [net], deploy: { resources: { limits: { cpus: '0.50', memory: 1024M } }, placement: { constraints: [node.role == manager] } } }
  db: { image: "couchdb:2.3.0", volumes: [db-data:/opt/couchdb/data], networks: [net], deploy: { resources: { limits: { cpus: '0.30', memory: 256M }, reservations: { cpus: '0.15', memory: 128M } } } }
  agent: { image: "swarmpit/agent:2.2", environment: [DOCKER_API_VERSION=1.35], volumes: [/var/run/docker.sock:/var/run/docker.sock:ro], networks: [net], deploy: { mode: global, labels: { swarmpit.agent: 'true' } } }
networks: { net: { driver: overlay } }
volumes: { db-data: { driver: local } }
