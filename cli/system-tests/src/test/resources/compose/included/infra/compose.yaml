services:
  cache: { image: "redis:${REDIS:-7}", networks: [infra] }
networks: { infra: {} }
