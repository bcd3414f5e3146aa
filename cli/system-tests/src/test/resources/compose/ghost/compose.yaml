services:
  ghost:
    image: ghost:5-alpine
    ports: ["2368:2368"]
    environment:
      database__client: mysql
      database__connection__host: db
      database__connection__user: root
      database__connection__password: ${MYSQL_ROOT_PASSWORD:?set it}
      url: http://localhost:2368
    volumes: [content:/var/lib/ghost/content]
  db:
    image: mysql:8.0
    environment: { MYSQL_ROOT_PASSWORD: "${MYSQL_ROOT_PASSWORD}" }
    volumes: [db:/var/lib/mysql]
volumes: { content: {}, db: {} }
