services:
  redmine: { image: redmine, restart: always, ports: [8080:3000], environment: { REDMINE_DB_MYSQL: db, REDMINE_DB_PASSWORD: example, REDMINE_SECRET_KEY_BASE: supersecretkey } }
  db: { image: "mysql:8.0", restart: always, environment: { MYSQL_ROOT_PASSWORD: example, MYSQL_DATABASE: redmine } }
