services:
  a: { image: a, healthcheck: { test: "true" } }
  b: { image: b, healthcheck: { test: ["NONE"] } }
  c: { image: c, healthcheck: { disable: true } }
  d: { image: d, healthcheck: { interval: 1m30s, timeout: 10s, retries: "3" } }
