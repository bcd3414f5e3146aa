services:
  adminer: { image: "adminer:${ADMINER}", ports: ["8080:8080"] }
