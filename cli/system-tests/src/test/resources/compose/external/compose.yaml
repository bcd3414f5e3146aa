services:
  web: { image: nginx, secrets: [tls], configs: [{ source: page, target: /index.html }], volumes: [data:/data] }
secrets: { tls: { external: true, name: tls } }
configs: { page: { external: true } }
volumes: { data: { external: true, name: company_data } }
