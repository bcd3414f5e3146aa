services:
  backend: { image: example/go, secrets: [db-password], depends_on: { db: { condition: service_healthy } } }
  db:
    image: mariadb:10-focal
    command: '--default-authentication-plugin=mysql_native_password'
    restart: always
    healthcheck: { test: ['CMD-SHELL', 'mysqladmin ping -h 127.0.0.1 --password="$$(cat /run/secrets/db-password)" --silent'], interval: 3s, retries: 5, start_period: 30s }
    secrets: [db-password]
    volumes: [db-data:/var/lib/mysql]
    environment: [MYSQL_DATABASE=example, MYSQL_ROOT_PASSWORD_FILE=/run/secrets/db-password]
    expose: [3306]
  proxy: { image: nginx, ports: [80:80] }
volumes: { db-data: }
secrets: { db-password: { file: db/password.txt } }
