services:
  adminer: { deploy: { replicas: 2 } }
