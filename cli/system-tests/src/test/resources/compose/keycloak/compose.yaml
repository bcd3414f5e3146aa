services:
  keycloak:
    image: quay.io/keycloak/keycloak:26.0
    command: [start-dev, --import-realm]
    environment: { KC_DB: postgres, KC_DB_URL: "jdbc:postgresql://db/keycloak", KC_BOOTSTRAP_ADMIN_PASSWORD: admin }
    configs: [{ source: realm, target: /opt/keycloak/data/import/realm.json }]
    ports: ["8080:8080"]
  db: { image: postgres:17, environment: { POSTGRES_PASSWORD: keycloak } }
configs: { realm: { file: realm.json } }
