services:
  web:
    image: example/django:5
    command: python manage.py runserver 0.0.0.0:8000
    ports: ["8000:8000"]
    environment: &env
      DATABASE_URL: postgres://django:${DB_PASSWORD:-django}@db:5432/django
      DEBUG: ${DEBUG:+1}
    depends_on: { db: { condition: service_healthy, restart: true } }
  worker: { image: example/django:5, command: celery -A app worker -l info, environment: *env }
  beat: { image: example/django:5, command: [celery, -A, app, beat], environment: *env }
  db:
    image: postgres:17
    healthcheck:
      test: ["CMD-SHELL", "pg_isready -U $${POSTGRES_USER} || exit 1"]
      interval: 5s
      timeout: 5s
      retries: 5
      start_period: 30s
    environment: { POSTGRES_USER: django, POSTGRES_PASSWORD: "${DB_PASSWORD:-django}" }
