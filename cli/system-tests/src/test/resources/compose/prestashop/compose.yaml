services:
  mysql: { image: "mysql:8.0", environment: { MYSQL_ROOT_PASSWORD: admin }, networks: [shop] }
  prestashop: { image: "prestashop/prestashop:8.1", environment: { DB_SERVER: mysql }, ports: [8080:80], networks: [shop] }
networks: { shop: }
