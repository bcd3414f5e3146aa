services:
  sonarqube: { image: "sonarqube:lts-community", depends_on: [sonar_db], environment: { SONAR_JDBC_URL: "jdbc:postgresql://sonar_db:5432/sonar" }, ports: ["9001:9000"], volumes: [sonarqube_conf:/opt/sonarqube/conf], stop_grace_period: 1h, sysctls: { vm.max_map_count: 524288 } }
  sonar_db: { image: "postgres:13", environment: { POSTGRES_DB: sonar } }
volumes: { sonarqube_conf: }
