services:
  web: { image: "nginx:1.27", labels: { tenant: "${TENANT}" } }
