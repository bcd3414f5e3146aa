services:
  a: { volumes: ["two:/two", "three:/one:ro"], labels: { x: 2, y: 3 }, deploy: { labels: { z: 4 } } }
  b: { image: busybox, profiles: [never] }
volumes: { two: , three: }
