services:
  drupal:
    image: drupal:10-apache
    ports: [8080:80]
    volumes: [/var/www/html/modules, /var/www/html/profiles, "sites:/var/www/html/sites"]
  postgres:
    image: postgres:16
    environment: { POSTGRES_PASSWORD: example }
volumes: { sites: { labels: { backup: daily } } }
