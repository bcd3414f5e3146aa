services:
  db: { image: "postgres:14-alpine", shm_size: 256mb, networks: [internal_network], healthcheck: { test: ['CMD', 'pg_isready', '-U', 'postgres'] }, volumes: ["pg:/var/lib/postgresql/data"], environment: ['POSTGRES_HOST_AUTH_METHOD=trust'] }
  web:
    image: ghcr.io/mastodon/mastodon:v4.3.1
    env_file: .env.production
    command: bundle exec puma -C config/puma.rb
    networks: [external_network, internal_network]
    healthcheck: { test: ['CMD-SHELL', "curl -s --noproxy localhost localhost:3000/health | grep -q 'OK' || exit 1"] }
    ports: ['127.0.0.1:3000:3000']
    volumes: [system:/mastodon/public/system]
  sidekiq: { image: "ghcr.io/mastodon/mastodon:v4.3.1", env_file: .env.production, command: bundle exec sidekiq, networks: [external_network, internal_network] }
networks: { external_network: , internal_network: { internal: true } }
volumes: { pg: , system: }
