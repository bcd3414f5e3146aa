services:
  db: { image: "mariadb:10.11", environment: [MYSQL_ROOT_PASSWORD=db_dev, MYSQL_LOG_CONSOLE=true], volumes: [db:/var/lib/mysql], networks: [seafile-net] }
  memcached: { image: "memcached:1.6.18", entrypoint: memcached -m 256, networks: [seafile-net] }
  seafile: { image: "seafileltd/seafile-mc:11.0-latest", ports: ["80:80"], volumes: [data:/shared], depends_on: [db, memcached], networks: [seafile-net] }
networks: { seafile-net: }
volumes: { db: , data: }
