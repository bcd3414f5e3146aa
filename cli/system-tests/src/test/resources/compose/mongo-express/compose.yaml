services:
  mongo: { image: mongo, restart: always, environment: { MONGO_INITDB_ROOT_USERNAME: root, MONGO_INITDB_ROOT_PASSWORD_FILE: /run/secrets/mongo }, secrets: [mongo] }
  express: { image: mongo-express, restart: always, ports: [8081:8081], environment: { ME_CONFIG_MONGODB_URL: "mongodb://root:example@mongo:27017/" } }
secrets: { mongo: { file: mongo.txt, labels: [owner=dba] } }
