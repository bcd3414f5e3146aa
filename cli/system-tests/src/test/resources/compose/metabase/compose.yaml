services:
  metabase:
    image: metabase/metabase:v0.52.2
    volumes: [/dev/urandom:/dev/random:ro]
    ports: [3000:3000]
    environment: &db { MB_DB_TYPE: postgres, MB_DB_DBNAME: metabaseappdb, MB_DB_PORT: 5432 }
    healthcheck: { test: curl --fail -I http://localhost:3000/api/health || exit 1, interval: 15s, timeout: 5s, retries: 5 }
