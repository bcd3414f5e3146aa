services:
  cache: { image: "memcached:1.6", command: [memcached, -m, "64"], deploy: { resources: { limits: { memory: 80M } } } }
