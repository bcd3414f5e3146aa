services:
  web: { image: "${A:-a}:${B-b}", command: ["$$HOME", "${C:+set}", "${D:-${E:-deep}}"], environment: { URL: "http://${HOST:-db}:${PORT-5432}/x?y=$$z" } }
