services:
  db: { image: postgres:17 }
  app: { image: example/app, depends_on: { db: { condition: service_started, required: false } } }
