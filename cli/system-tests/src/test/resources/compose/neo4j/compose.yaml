services:
  neo4j:
    image: neo4j:5
    environment: { NEO4J_AUTH: /run/secrets/neo4j_auth_file, "NEO4J_server.memory_pagecache.size": 1G }
    ports: ["7474:7474", "7687:7687"]
    secrets: [neo4j_auth_file]
    volumes: [{ type: volume, source: logs, target: /logs }, "data:/data"]
secrets: { neo4j_auth_file: { file: ./auth.txt } }
volumes: { logs: , data: }
