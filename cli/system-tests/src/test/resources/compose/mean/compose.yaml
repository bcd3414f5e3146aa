services:
  frontend: { image: example/angular, ports: ["4200:4200"], networks: [express-mongo, react-express] }
  backend:
    image: example/node
    env_file: [{ path: raw.env, format: raw }]
    networks: [express-mongo, react-express]
    expose: ["3000"]
  mongo: { image: mongo:8, volumes: [mongo_data:/data/db], networks: [express-mongo] }
networks: { react-express: {}, express-mongo: {} }
volumes: { mongo_data: {} }
