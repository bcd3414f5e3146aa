services:
  web: { image: nginx }
  debug: { image: busybox, profiles: [debug] }
  seed: { image: busybox, profiles: [tools, seed], command: "echo 'a b' \"c d\" e\\ f" }
