x-airflow: &airflow
  image: ${AIRFLOW_IMAGE_NAME:-apache/airflow:2.10.3}
  environment: &airflow-env
    AIRFLOW__CORE__EXECUTOR: CeleryExecutor
    AIRFLOW__DATABASE__SQL_ALCHEMY_CONN: postgresql+psycopg2://airflow:airflow@postgres/airflow
    AIRFLOW__CORE__LOAD_EXAMPLES: 'true'
    _PIP_ADDITIONAL_REQUIREMENTS: ${_PIP_ADDITIONAL_REQUIREMENTS:-}
  volumes: [dags:/opt/airflow/dags, logs:/opt/airflow/logs]
  user: "${AIRFLOW_UID:-50000}:0"
  depends_on: &depends { redis: { condition: service_healthy }, postgres: { condition: service_healthy } }
services:
  postgres:
    image: postgres:13
    environment: { POSTGRES_USER: airflow, POSTGRES_PASSWORD: airflow, POSTGRES_DB: airflow }
    healthcheck: { test: ["CMD", "pg_isready", "-U", "airflow"], interval: 10s, retries: 5, start_period: 5s }
  redis: { image: "redis:7.2-bookworm", expose: [6379], healthcheck: { test: ["CMD", "redis-cli", "ping"], interval: 10s, timeout: 30s, retries: 50, start_period: 30s } }
  webserver:
    <<: *airflow
    command: webserver
    ports: ["8080:8080"]
    depends_on: { <<: *depends, init: { condition: service_completed_successfully } }
  scheduler: { <<: *airflow, command: scheduler }
  worker:
    <<: *airflow
    command: celery worker
    environment: { <<: *airflow-env, DUMB_INIT_SETSID: "0" }
  init: { <<: *airflow, entrypoint: /bin/bash, command: ["-c", "airflow db migrate"], user: "0:0", deploy: { mode: replicated-job } }
  flower: { <<: *airflow, command: celery flower, profiles: [flower], ports: ["5555:5555"] }
volumes: { dags: {}, logs: {} }
